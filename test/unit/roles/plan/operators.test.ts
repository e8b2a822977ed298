import { describe, expect, it } from 'vitest'
import type { KubeObject } from '../../../../roles/lib/kubernetes/manifest.js'
import type { ChartStep } from '../../../../roles/lib/objects/plan/charts.js'
import { lineOf } from '../../../../roles/lib/objects/state/record.js'
import { chart, deletedIn, live, map, ofHelm, release, removalsOf, situationOf } from './situations.js'

const rbac = 'rbac.authorization.k8s.io/v1'
const manager = live('apps/v1 Deployment shop/manager')
const crd = live('apiextensions.k8s.io/v1 CustomResourceDefinition /disks.lab.example')
const disk = live('lab.example/v1 Disk shop/a', {}, { finalizers: ['a'] })
const role = (name: string, verbs: string[], resource = 'disks/status', group = 'lab.example') =>
  live(`${rbac} ClusterRole /${name}`, { rules: [{ apiGroups: [group], resources: [resource], verbs }] })
const writer = role('manager', ['get', 'patch'])
const provisioner = (name: string) => role(name, ['get', 'create'], 'persistentvolumes', '')
const driver = (name: string) => live(`storage.k8s.io/v1 CSIDriver /${name}`)
const storageClass = (name: string) => live(`storage.k8s.io/v1 StorageClass /${name}`, { provisioner: name })
const volume = (name: string) => live('v1 PersistentVolume /a', { spec: { csi: { driver: name } } })
const workload = (spec: object = {}) => live('apps/v1 Deployment shop/next', { spec: { template: { spec } } })
const marked = (object: KubeObject, metadata: object) => live(lineOf(object), object, metadata)
const ofKapp = { labels: { 'kapp.k14s.io/app': 'a' } }
const named = { discard_sources: ['cluster_manifests'] }

describe('an operator that has left the inventory', () => {
  const provisioned = marked(live('v1 PersistentVolume /a'), {
    annotations: { 'pv.kubernetes.io/provisioned-by': 'fast' },
  })
  const subject = (kind: string, name: string) => ({ kind, name, namespace: 'shop' })
  const binding = live(`${rbac} ClusterRoleBinding /manager`, {
    roleRef: { name: 'manager' },
    subjects: [subject('User', 'web'), subject('ServiceAccount', 'default')],
  })

  it.each<[string, KubeObject[], KubeObject[], KubeObject[]]>([
    ['for an object that is being deleted', [writer, marked(disk, { deletionTimestamp: 'now' })], [crd], []],
    [
      'if another tool manages only one of its workloads',
      [writer, marked(workload(), ofKapp)],
      [crd, disk],
      [],
    ],
    ['if its successor only reads', [writer], [crd, disk], [role('next', ['get']), workload()]],
    ['if its successor has no workload', [writer], [crd, disk], [role('next', ['*'])]],
    [
      'if its successor has only a Role',
      [writer],
      [crd, disk],
      [live(`${rbac} Role shop/next`, { rules: writer.rules }), workload()],
    ],
    ['if its successor lacks the CRD', [writer, crd], [disk], [role('next', ['*']), workload()]],
    [
      'if the remaining workload has another account',
      [writer, binding],
      [crd, disk, live(`${rbac} ClusterRoleBinding /empty`)],
      [writer, binding, workload({ serviceAccountName: 'web' })],
    ],
    ['for a volume without CSI', [storageClass('fast'), provisioner('manager')], [provisioned], []],
    [
      'for a volume of the provisioner that its workload names',
      [storageClass('fast'), workload({ containers: [{ args: ['fast'] }] })],
      [provisioned],
      [],
    ],
    ['if another CSIDriver remains', [driver('fast')], [volume('fast')], [driver('slow')]],
    [
      'if another provisioner remains',
      [driver('fast')],
      [volume('fast')],
      [storageClass('slow'), provisioner('next'), workload()],
    ],
    [
      'if only a StorageClass and a role of its driver remain',
      [driver('fast')],
      [volume('fast')],
      [storageClass('fast'), provisioner('next')],
    ],
  ])('stays %s', (_title, ours, others, wanted) => {
    const { deleted, warnings } = removalsOf(situationOf([manager, ...ours], others, wanted))
    expect(deleted).toEqual([])
    expect(warnings.join()).toContain('because it is in use')
  })

  it.each([
    [{}, false],
    [named, false],
    [{ discard_data: true, scope: 'objects' }, false],
    [{ discard_data: true }, true],
    [{ discard_data: true, ...named }, true],
  ])('has objects that the API cannot list, and with %j goes: %s', (args, goes) => {
    const situation = situationOf([manager, crd], [], [], args)
    situation.cluster.unlisted.add(crd.metadata.name)
    expect(deletedIn(situation).includes('Deployment')).toBe(goes)
  })

  it('keeps its objects after consent, if all of its parts stay', () => {
    const ours = [live('v1 Namespace /web'), marked(crd, ofKapp)]
    const inline = situationOf(ours, [disk], [live('v1 ConfigMap web/a')], named)
    const entries = inline.record.entries.map((entry) => ({ ...entry, origin: 'cluster_manifests' }))
    expect(deletedIn({ ...inline, record: { ...inline.record, entries } })).toEqual([])
  })

  it.each<[KubeObject[], KubeObject[], string[]]>([
    [[writer], [crd], []],
    [[driver('fast')], [volume('fast')], ['volumes lose their driver .*: PersistentVolume a$']],
    [[writer], [crd, disk], ['lose their operator .*: Disk shop/a$']],
    [[crd], [disk], ['deleted with the CRDs .*: Disk shop/a$', 'the deletion hangs .*: Disk shop/a$']],
    [[crd], [live(lineOf(disk))], ['deleted with the CRDs .*: Disk shop/a$']],
    [[crd, disk], [], []],
  ])('names its losses with discard_data (case %#)', (ours, others, risks) => {
    expect(removalsOf(situationOf([manager, ...ours], others, [], { discard_data: true })).risks).toEqual(
      risks.map((text) => expect.stringMatching(text)),
    )
  })
})

it('a CSIDriver that has left its manifest stays for a volume', () => {
  expect(deletedIn(situationOf([driver('fast'), map], [volume('fast')], [map]))).toEqual([])
})

it('a manifest without a workload stays whole for the objects of its CRD', () => {
  expect(deletedIn(situationOf([crd, map], [disk]))).toEqual([])
})

it('a manifest that has dropped a CRD keeps its requested objects, even after consent', () => {
  const ours = [crd, live('v1 Secret shop/key'), map]
  expect(deletedIn(situationOf(ours, [disk], [map, disk], named))).toEqual([])
})

it('an operator with state: absent goes, and the plan names the objects that lose it', () => {
  const sources = [{ label: '', namespace: 'shop', state: 'absent', objects: [manager, writer] }]
  expect(removalsOf(situationOf([], [manager, writer, crd, disk], [], { sources }))).toMatchObject({
    deleted: [{ live: manager }, { live: writer }],
    risks: [expect.stringMatching(/lose their operator .*: Disk shop\/a$/)],
  })
})

describe('the chart of an operator', () => {
  const installed = (objects: KubeObject[], others: KubeObject[], args = {}) => {
    const parts = [manager, writer, ...objects].map((object) =>
      marked(object, {
        ...object.metadata,
        annotations: { ...ofHelm.annotations, ...object.metadata.annotations },
      }),
    )
    return situationOf([chart], [release(...parts), ...parts, crd, ...others], [], args)
  }
  const step = (preview: ChartStep['preview'], spec = {}): ChartStep => ({
    chart: live('helm.cattle.io/v1 HelmChart kube-system/next', { spec: { chart: 'next', ...spec } }),
    state: 'changed',
    writes: [],
    preview,
  })
  const mentions = () => false

  it.each<[string, ChartStep[], object[]]>([
    ['no new chart', [], []],
    ['an unchecked chart', [step(undefined)], []],
    ['an unrelated chart', [step({ objects: [map] })], []],
    [
      'no upgrade of a chart that controls its CRDs',
      [{ ...step({ objects: [role('next', ['*']), workload()] }), state: 'policy' }],
      [],
    ],
    ['a chart that never mentions its CRDs', [step({ mentions })], []],
    ['a chart that is not rendered', [step({})], [{ needsSuccessor: true }]],
    [
      'values that mention its CRDs',
      [step({ mentions }, { valuesContent: 'group: lab.example' })],
      [{ needsSuccessor: true }],
    ],
    ['a chart that controls its CRDs', [step({ objects: [role('next', ['*']), workload()] })], [{}]],
    ['the same chart under another name', [step({ name: 'db', objects: [] })], [{}]],
  ])('is in use, and the run has %s', (_title, steps, deleted) => {
    expect(removalsOf(installed([], [disk]), steps).deleted).toMatchObject(deleted)
  })

  it('takes no object along while it waits for a successor', () => {
    const situation = installed([crd], [disk], { discard_sources: ['db'] })
    const requested = { ...situation.request, unmanaged: [disk] }
    expect(removalsOf({ ...situation, request: requested }, [step({})]).deleted).toMatchObject([
      { live: chart, needsSuccessor: true },
    ])
  })

  it('goes after its own object', () => {
    expect(deletedIn(installed([disk], []))).toEqual(['Disk', 'HelmChart'])
  })

  it('leaves an object that Helm keeps, even with discard_data', () => {
    const kept = marked(disk, { finalizers: ['a'], annotations: { 'helm.sh/resource-policy': 'keep' } })
    expect(deletedIn(installed([kept], [], { discard_data: true }))).toEqual(['HelmChart'])
  })
})

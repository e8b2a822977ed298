import { describe, expect, it } from 'vitest'
import type { KubeObject } from '../../../../roles/lib/kubernetes/manifest.js'
import { entriesOf, isPolicyOnly } from '../../../../roles/lib/objects/plan/ownership.js'
import { type Entry, lineOf, readRecord } from '../../../../roles/lib/objects/state/record.js'
import { chart, live, map, ofHelm, release, removalsOf, situationOf, withRecord } from './situations.js'

const addon = (name: string) => live(`k3s.cattle.io/v1 Addon kube-system/${name}`)
const appliedBy = (name: string, kind = 'Addon') => ({
  labels: { 'objectset.rio.cattle.io/hash': 'a' },
  annotations: {
    'objectset.rio.cattle.io/owner-gvk': `k3s.cattle.io/v1, Kind=${kind}`,
    'objectset.rio.cattle.io/owner-name': name,
  },
})
const config = (spec: object, metadata = {}) =>
  live('helm.cattle.io/v1 HelmChartConfig kube-system/db', { spec }, metadata)
const policy = { failurePolicy: 'abort' }
const firstConfig = config({ valuesContent: 'a: 1' }, appliedBy('00-tsplay-charts'))

describe('our object that has left the inventory', () => {
  const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', uid: 'a' }]

  it.each<[string, object, KubeObject[], string | null]>([
    ['has an owner', { ownerReferences }, [], 'Deployment shop/web'],
    ['is in another release', ofHelm, [release(map)], 'chart shop/db'],
    ['has only the marks of a release', ofHelm, [release()], null],
    ['is in a manifest of k3s', appliedBy('theirs'), [addon('theirs')], 'the k3s manifest theirs'],
    ['has the marks of a deleted manifest', appliedBy('theirs'), [], null],
    ['has the marks of our file', appliedBy('ours'), [addon('ours')], null],
    ['has the marks of a controller', appliedBy('web', 'Service'), [], 'a controller'],
  ])('%s', (_title, marks, others, manager) => {
    const situation = situationOf([live(lineOf(map), {}, marks)], others, [], { files: ['ours.yaml'] })
    expect(removalsOf(situation)).toMatchObject(
      manager ? { deleted: [], forgotten: [{ reason: `${manager} manages it` }] } : { deleted: [{}] },
    )
  })
})

describe('an object whose creation is not recorded', () => {
  const older = { creationTimestamp: '2025-01-01T00:00:00Z' }
  const isOurs = (object: KubeObject, ...others: KubeObject[]) =>
    entriesOf(withRecord(situationOf([], [object, ...others]), [{ object }])).dropped[0]!.ours

  it('is ours if it is newer than the record', () => {
    expect([isOurs(map), isOurs(chart, release())]).toEqual([true, true])
  })

  it.each([
    older,
    { labels: { 'kubernetes.io/bootstrapping': 'rbac-defaults' } },
    { labels: { 'kapp.k14s.io/app': 'a' } },
  ])('is not ours with %j', (metadata) => {
    expect(isOurs(live(lineOf(map), {}, metadata))).toBe(false)
  })

  it('is not ours if its release is older than the record', () => {
    expect(isOurs(chart, live('release shop/db', release(), older))).toBe(false)
  })

  it.each([
    'v1 ConfigMap kube-system/coredns',
    'rbac.authorization.k8s.io/v1 ClusterRole /system:node',
    'rbac.authorization.k8s.io/v1 Role kube-system/kubeadm:kubelet-config',
    'v1 Namespace /default',
    'v1 Namespace /kube-node-lease',
    'v1 ServiceAccount shop/default',
    'v1 Node /agent-1',
    'v1 ConfigMap shop/kube-root-ca.crt',
  ])('is not ours if it is %s', (line) => {
    expect(isOurs(live(line))).toBe(false)
  })

  it.each([
    [[], true],
    [[lineOf(map)], false],
  ])('is in a file that has found %j, and is ours: %s', (found, ours) => {
    const contents = [{ name: 'shop.yaml', former: [map], found }]
    expect(entriesOf(situationOf([], [map, addon('shop')], [], { contents })).dropped).toMatchObject([
      { ours },
    ])
  })
})

describe('a requested object', () => {
  const rendered = live(lineOf(map), {}, ofHelm)

  it.each<[string, KubeObject, KubeObject[], Entry[], boolean]>([
    ['a new HelmChart', chart, [], [], true],
    ['a new HelmChart for an existing release', chart, [release()], [], false],
    ['an object of our chart', map, [rendered, chart, release(map)], [{ object: chart, ours: true }], true],
    [
      'an object of a found chart',
      map,
      [rendered, chart, release(map)],
      [{ object: chart, ours: false }],
      false,
    ],
    [
      'an object of a release with the name of our Service',
      map,
      [rendered, release(map), live('v1 Service shop/db')],
      [{ object: live('v1 Service shop/db'), ours: true }],
      false,
    ],
    ['a HelmChartConfig with only our policy', config({}), [config(policy)], [], true],
    [
      'the same, recorded as found',
      config({}),
      [config(policy)],
      [{ object: config({}), ours: false }],
      false,
    ],
    ['a first HelmChartConfig that the record lacks', config({}), [firstConfig], [], false],
  ])('%s', (_title, wanted, existing, entries, ours) => {
    const { requested } = entriesOf(withRecord(situationOf([], existing, [wanted]), entries))
    expect(requested).toMatchObject([{ ours }])
  })

  it('without a record is ours only if it is a first HelmChartConfig', () => {
    const situation = { ...situationOf([], [firstConfig, map], [firstConfig, map]), record: readRecord('') }
    expect(entriesOf(situation).requested).toMatchObject([{ ours: true }, { ours: false }])
  })

  it('of a file has no known owner until it exists', () => {
    const args = { files: ['a.yaml'], contents: [{ name: 'a.yaml', objects: [map], former: [] }] }
    expect(entriesOf(situationOf([], [], [], args)).requested).toMatchObject([{ ours: undefined }])
  })
})

describe('a HelmChartConfig has more than our policy', () => {
  const applied = JSON.stringify({ metadata: {}, spec: policy })
  const metadata = { annotations: { 'kubectl.kubernetes.io/last-applied-configuration': applied } }

  it.each([{ valuesContent: 'a: 1' }, { valuesSecrets: [{ name: 'a' }] }, { values: { a: 1 } }])(
    'after an edit has added %j',
    (added) => {
      expect(isPolicyOnly(config(policy, metadata))).toBe(true)
      expect(isPolicyOnly(config({ ...policy, ...added }, metadata))).toBe(false)
    },
  )

  it('if it has another field, or is of another kind', () => {
    expect(isPolicyOnly(config({ ...policy, serverSide: 'true' }))).toBe(false)
    expect(isPolicyOnly({ ...chart, spec: policy })).toBe(false)
  })
})

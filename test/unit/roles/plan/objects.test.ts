import { describe, expect, it } from 'vitest'
import { k3sCharts } from '../../../../roles/kube_addons/functions/charts.js'
import type { KubeObject } from '../../../../roles/lib/kubernetes/manifest.js'
import { fileObjects, parseHeads, parseManifest } from '../../../../roles/lib/objects/input/manifest.js'
import { parseValues } from '../../../../roles/lib/objects/input/scalars.js'
import { chartSpec, uidOf } from '../../../../roles/lib/objects/kinds.js'
import { planOf } from '../../../../roles/lib/objects/plan/plan.js'
import { writeOf } from '../../../../roles/lib/objects/state/dry-run.js'
import { lineOf, objectOfLine, readRecord } from '../../../../roles/lib/objects/state/record.js'
import { chart, claim, live, map, ofHelm, plan, release, situationOf, spec } from './situations.js'

describe('objects that left the inventory', () => {
  const keptByHelm = live(lineOf(claim), {}, { annotations: { 'helm.sh/resource-policy': 'keep' } })

  it.each<[string, KubeObject, KubeObject[], string, boolean, boolean]>([
    ['a HelmChart with a claim', chart, [release(claim), claim], 'all', false, false],
    ['a HelmChart with a claim', chart, [release(claim), claim], 'all', true, true],
    ['a HelmChart with a claim', chart, [release(claim), claim], 'objects', true, false],
    ['a HelmChart that keeps its claim', chart, [release(keptByHelm), claim], 'all', false, true],
    [
      'a HelmChart with keep only on the live claim',
      chart,
      [release(claim), keptByHelm],
      'all',
      false,
      false,
    ],
    ['a HelmChart', chart, [release(map), live(lineOf(map), {}, ofHelm), claim], 'objects', false, true],
    ['a HelmChart with a replaced object', chart, [release(map), map], 'all', false, false],
    ['a HelmChart', chart, [release()], 'nothing', true, false],
    ['a release with a claim', release(claim), [claim], 'all', false, false],
    ['a release', release(), [], 'all', false, true],
    ['a release', release(), [], 'objects', false, false],
    ['a claim', claim, [], 'all', false, false],
    ['a claim', claim, [], 'objects', true, false],
    ['a claim', claim, [], 'all', true, true],
  ])('%s (case %#)', (_title, object, others, scope, discard_data, isDeleted) => {
    const { deleted, changesRecord } = plan([object], others, [], { scope, discard_data })
    expect([deleted.length, changesRecord]).toEqual(isDeleted ? [1, true] : [0, false])
  })

  it.each([
    ['autoscaling/v1 HorizontalPodAutoscaler shop/web', 'autoscaling/v2 HorizontalPodAutoscaler shop/web'],
    ['lab.example/v1 Zone /web', 'lab.example/v1 Zone tools/web'],
  ])('%s is still requested as %s', (before, after) => {
    expect(plan([live(before)], [], [objectOfLine(after)]).lines).toEqual([])
    expect(plan([live(before)], [], [before, after].map(objectOfLine)).refusals.join()).toContain(
      'requested more than once',
    )
  })

  it('a deleted file takes its objects along, except moved and older ones', () => {
    const objects = (...names: string[]) =>
      fileObjects(
        '',
        names
          .map(
            (name) =>
              `---\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name} }\ndata:\n  api: %{KUBERNETES_API}%\n`,
          )
          .join(''),
      )
    const contents = [
      { name: 'old.yaml', former: objects('gone', 'moved', 'older') },
      { name: 'new.yaml', former: [], objects: objects('moved') },
    ]
    const existing = [
      ...[
        'v1 ConfigMap default/gone',
        'v1 ConfigMap default/moved',
        'k3s.cattle.io/v1 Addon kube-system/old',
      ].map((line) => live(line)),
      live('v1 ConfigMap default/older', {}, { creationTimestamp: '2025-01-01T00:00:00Z' }),
    ]
    expect(plan([], existing, [], { files: ['new.yaml'], contents }, ['old.yaml']).lines).toEqual([
      'delete ConfigMap default/gone',
      'delete Addon kube-system/old',
      'delete manifest old.yaml',
      'forget ConfigMap default/older',
    ])
  })

  it('a chart with a claim cannot move to another namespace', () => {
    const moved = { ...chart, spec: { ...spec, targetNamespace: 'other' } }
    expect(plan([chart], [release(claim), claim], [moved]).refusals.join()).toMatch(
      /another namespace.*shop\/data.*discard_data/,
    )
  })
})

it('deletes only the data that the consent names', () => {
  const ours = [live('v1 Namespace /old'), live('v1 Namespace /other'), claim]
  expect(plan(ours, [], [], { discard_sources: ['namespace/old', 'cluster_manifests'] }).lines).toEqual([
    'delete Namespace old',
  ])
})

describe('an operator', () => {
  const manager = live('apps/v1 Deployment shop/manager')
  const crd = live('apiextensions.k8s.io/v1 CustomResourceDefinition /disks.lab.example')
  const disk = live('lab.example/v1 Disk shop/a', {}, { finalizers: ['a'] })
  const role = (resource: string, group = 'lab.example', name = 'manager') =>
    live(`rbac.authorization.k8s.io/v1 ClusterRole /${name}`, {
      rules: [{ apiGroups: [group], resources: [resource], verbs: ['*'] }],
    })
  const storageClass = live('storage.k8s.io/v1 StorageClass /fast', { provisioner: 'fast.example' })
  const volume = live('v1 PersistentVolume /a', { spec: { csi: { driver: 'fast.example' } } })
  const owned = live(
    lineOf(claim),
    {},
    { ownerReferences: [{ apiVersion: disk.apiVersion, kind: 'Disk', name: 'a', uid: uidOf(disk) }] },
  )
  const access = [
    role('disks/status'),
    live('rbac.authorization.k8s.io/v1 ClusterRoleBinding /manager', {
      roleRef: { name: 'manager' },
      subjects: [{ kind: 'ServiceAccount', name: 'default', namespace: 'shop' }],
    }),
  ]
  const other = live('apps/v1 Deployment web/web')
  const ownVolume = live('v1 PersistentVolume /b', { spec: { csi: { driver: 'driver.lab.example' } } })
  const named = { discard_sources: ['cluster_manifests'] }

  it.each<[string, KubeObject[], KubeObject[], KubeObject[], object, string[]]>([
    ['without objects goes', [crd], [], [], {}, ['Deployment']],
    ['goes after its own objects', [crd, disk], [], [], {}, ['Disk', 'Deployment']],
    ['stays for its own object with data', [crd, disk], [owned], [], {}, []],
    ['stays for the objects whose status it writes', [role('disks/status')], [crd, disk], [], {}, []],
    ['is none if it only uses them', [role('disks')], [crd, disk], [], {}, ['Deployment']],
    [
      'goes if another takes over',
      [role('disks/status')],
      [crd, disk],
      [role('disks/status', undefined, 'next'), live('apps/v1 Deployment shop/next')],
      {},
      ['Deployment'],
    ],
    [
      'stays for a volume of its CSIDriver',
      [live('storage.k8s.io/v1 CSIDriver /fast.example')],
      [volume],
      [],
      {},
      [],
    ],
    [
      'stays for a volume that it has provisioned',
      [storageClass, role('persistentvolumes', '')],
      [volume],
      [],
      {},
      [],
    ],
    ['is none if it only has a StorageClass', [storageClass], [volume], [], {}, ['Deployment']],
    ['goes after all objects, if it is named', [crd], [disk], [], named, ['Disk', 'Deployment']],
    ['stays for a requested object, even if it is named', [crd], [disk], [disk], named, []],
    [
      "goes without another source's objects, if it is named",
      [role('disks/finalizers')],
      [crd, disk],
      [disk],
      named,
      ['Deployment'],
    ],
    ['stays if only its workload is removed', access, [crd, disk], [...access, crd, other], {}, []],
    [
      'goes if another workload has its account',
      access,
      [crd, disk],
      [...access, crd, live('apps/v1 Deployment shop/next')],
      {},
      ['Deployment'],
    ],
    [
      'stays for a volume in the domain of its CRD',
      access,
      [crd, ownVolume],
      [...access, crd, other],
      {},
      [],
    ],
    ['goes without them with discard_data', [crd], [disk], [], { discard_data: true }, ['Deployment']],
  ])('%s', (_title, ours, others, wanted, args, expected) => {
    const kinds = plan([manager, ...ours], others, wanted, args).deleted.map((each) => each.live.kind)
    expect(kinds.filter((kind) => kind === 'Disk' || kind === 'Deployment')).toEqual(expected)
  })
})

it('consent to a name that two charts have deletes neither', () => {
  const charts = ['a', 'b'].flatMap((namespace) => {
    const data = live(
      `v1 PersistentVolumeClaim ${namespace}/data`,
      {},
      {
        annotations: { 'meta.helm.sh/release-name': 'db', 'meta.helm.sh/release-namespace': namespace },
      },
    )
    return [
      live(`release ${namespace}/db`, { chart: { name: 'db' }, objects: () => [data], crds: () => [] }),
      data,
    ]
  })
  const planned = (name: string) =>
    plan(
      charts.filter(({ kind }) => kind === 'Release'),
      charts,
      [],
      { discard_sources: [name] },
    )
  expect(planned('db').lines).toEqual([])
  expect(planned('db').warnings.join()).toMatch(/discard_sources=a\/db.*discard_sources=b\/db/)
  expect(planned('a/db').lines).toEqual(['delete chart a/db'])
})

describe('a chart that the plan has tried', () => {
  it.each([
    ['invalid', {}, { refusals: [{}] }],
    ['rejected', {}, { refusals: [{}] }],
    ['invalid', { changes_nodes: true }, { refusals: [], charts: [], deleted: [] }],
    ['rejected', { changes_nodes: true }, { refusals: [], charts: [{}] }],
    ['unreachable', {}, { refusals: [], charts: [{ isOptional: false }], deleted: [] }],
    ['unreachable', { changes_nodes: true }, { refusals: [], charts: [{ isOptional: true }], deleted: [] }],
  ] as const)('is %s, with %j', (kind, args, expected) => {
    const step = { chart, state: 'changed', writes: [], preview: { obstacle: { kind, cause: '' } } } as const
    expect(
      planOf({ ...situationOf([map], [], [chart], args), objects: [], writes: [], steps: [step] }),
    ).toMatchObject(expected)
  })
})

describe('the failure policy', () => {
  const config = (name: string, fields: object) =>
    live(`helm.cattle.io/v1 HelmChartConfig kube-system/${name}`, { spec: fields })

  it.each([
    [undefined, 'abort'],
    ['reinstall', 'reinstall'],
  ])('of a chart with %s, and of its HelmChartConfig, is %s', (failurePolicy, expected) => {
    const { objects, lasting } = plan(
      [],
      [],
      [{ ...chart, spec: { ...spec, failurePolicy } }, config('db', {})],
    )
    expect([objects.map((each) => chartSpec(each).failurePolicy), lasting]).toEqual([
      [expected, expected],
      [],
    ])
  })

  it.each([undefined, '^1.0.0', '1.x'])('holds the installed version in place of %s', (version) => {
    const ranged = { ...chart, spec: { ...spec, version } }
    expect(chartSpec(plan([ranged], [release()], [ranged]).objects[0]).version).toBe('1.2.3')
  })

  it('retry of a packaged chart needs no config, and replaces the abort of ours', () => {
    const names = ['bare', 'ours', 'valued', 'theirs']
    const charts = names.map((name) =>
      live(`helm.cattle.io/v1 HelmChart kube-system/${name}`, { spec: { failurePolicy: 'retry' } }),
    )
    const configs = [
      config('ours', { failurePolicy: 'abort' }),
      config('theirs', { failurePolicy: 'abort', valuesContent: 'a: 1' }),
    ]
    const { objects } = plan([], [...charts, ...configs], [config('valued', { valuesContent: 'a: 1' })], {
      packaged: names,
    })
    expect(objects.map((each) => `${each.metadata.name} ${chartSpec(each).failurePolicy}`)).toEqual([
      'ours retry',
      'valued retry',
    ])
  })

  it("is added to packaged charts, and another manager's HelmChartConfig is only named", () => {
    const { objects, lasting } = plan([], [config('traefik', { failurePolicy: 'reinstall' })], [], {
      packaged: ['traefik-crd', 'traefik'],
    })
    expect(objects).toMatchObject([{ metadata: { name: 'traefik-crd' }, spec: { failurePolicy: 'abort' } }])
    expect(lasting).toEqual([
      expect.stringContaining('HelmChartConfig kube-system/traefik lets k3s uninstall'),
    ])
  })
})

it.each([
  ['failed calling webhook "a"', [], true],
  ['(Forbidden): exceeded quota', [], false],
  ['(Forbidden): exceeded quota', ['v1 ResourceQuota shop/quota'], true],
  ['"web" is invalid: field is immutable', ['v1 ResourceQuota shop/quota'], false],
])('the rejection %s beside changes of %j may be cured: %s', (rejection, others, isLate) => {
  const writes = [
    { ...writeOf(map, undefined), rejection },
    ...others.map((line) => writeOf(objectOfLine(line), undefined)),
  ]
  const { late, refusals } = planOf({ ...situationOf([], []), objects: [], steps: [], writes })
  expect([late.length, refusals.length]).toEqual(isLate ? [1, 0] : [0, 1])
})

describe('the record', () => {
  it('of format 1 opens whole', () => {
    const { entries, files } = readRecord(
      JSON.stringify({
        data: { objects: 'v1 ConfigMap shop/a\n', others: 'file a b.yaml\nrelease shop/db\n' },
      }),
    )
    expect([entries.map(({ object }) => lineOf(object)), files]).toEqual([
      ['v1 ConfigMap shop/a', 'helm.sh/v3 Release shop/db'],
      ['a b.yaml'],
    ])
  })

  it('of a later format is refused', () => {
    expect(() => readRecord('{"data":{"format":"3"}}')).toThrow('use a newer tsplay')
  })
})

describe('a manifest', () => {
  const head = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n'
  const json = JSON.stringify({ ...objectOfLine('v1 ConfigMap /a'), data: { text: '} {' } }, null, '\t')

  it.each([
    ['CRLF and comments', `# none\n--- # first\n${head}---\n---\n${head}`.replaceAll('\n', '\r\n')],
    ['JSON objects in a row', `${json}\n${json}`],
    ['an empty list', `${head}---\nkind: List\nitems:\n---\n${head}`],
    ['an anchor in the data', `data:\n  name: &n a\n${head.replace(': a', ': *n')}---\n${head}`],
  ])('may have %s', (_title, text) => {
    for (const parse of [parseManifest, parseHeads])
      expect(parse('m', text).map(({ metadata }) => metadata.name)).toEqual(['a', 'a'])
  })

  it.each([
    [`${head}---\nkind: Role\n`, 'm.yaml:6:1: an object needs'],
    [`${head}a: b: c\n`, 'm.yaml:5:4: '],
  ])('is refused at the place of its error (case %#)', (text, message) => {
    expect(() => parseManifest('m.yaml', text)).toThrow(message)
  })
})

it.each(['0o644', '1e+06', 'y', '22:00'])('the value %s of a chart stays text for Helm', (a) => {
  const [source] = k3sCharts({ cluster_charts: [{ name: 'db', values: { a } }] })
  expect(parseValues('', (source!.objects[0]!.spec as { valuesContent: string }).valuesContent)).toEqual({
    a,
  })
})

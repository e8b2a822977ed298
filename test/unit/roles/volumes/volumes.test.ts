import { describe, expect, it } from 'vitest'
import { kubeVolumeLoss } from '../../../../roles/kube_cluster/functions/volumes.js'
import { meetsAffinity } from '../../../../roles/lib/kubernetes/affinity.js'
import type { PersistentVolume } from '../../../../roles/lib/kubernetes/api/kinds.js'
import { beyondSize } from '../../../../roles/lib/membership/pool-sizes.js'
import { volumeLines } from '../../../../roles/lib/membership/reset-volumes.js'
import { planScale } from '../../../../roles/lib/membership/scale.js'
import { describeVolume, lossCounter, lostVolumes } from '../../../../roles/lib/volumes/loss.js'
import { type Replica, volumesOf } from '../../../../roles/lib/volumes/volumes.js'

const hostname = 'kubernetes.io/hostname'
const zone = 'topology.kubernetes.io/zone'
const node = (name: string, labels = {}, more = {}) => ({
  ...{ name, labels: { [hostname]: name, ...labels }, created: '2026-01-01T00:00:00Z', usable: true },
  ...more,
})
const on = (key: string, ...values: string[]) => ({
  nodeAffinity: {
    required: { nodeSelectorTerms: [{ matchExpressions: [{ key, operator: 'In', values }] }] },
  },
})
const pv = (name: string, spec: object, phase = 'Bound', annotations = {}): PersistentVolume => ({
  kind: 'PersistentVolume',
  metadata: { name: `pvc-${name}`, creationTimestamp: '2026-02-01T00:00:00Z', annotations },
  spec: { claimRef: { namespace: 'shop', name }, persistentVolumeReclaimPolicy: 'Delete', ...spec },
  status: { phase },
})
const local = (name: string, host: string) =>
  pv(name, {
    local: { path: `/var/lib/rancher/k3s/storage/pvc-${name}_shop_${name}` },
    ...on(hostname, host),
  })
const longhorn = pv('media', { csi: { driver: 'driver.longhorn.io', volumeHandle: 'v' } })
const replica = (nodeID: string, more = {}): Replica => ({
  spec: { volumeName: 'v', nodeID, healthyAt: 't', ...more },
})
const abc = [node('a'), node('b'), node('c')]
const lost = (volumes: PersistentVolume[], leaving: string[], nodes = abc, replicas: Replica[] = []) =>
  lostVolumes(volumesOf(volumes, replicas, nodes), leaving).map(describeVolume)

it.each([
  ['In', ['5'], true, false],
  ['NotIn', ['5'], false, true],
  ['Exists', [], true, false],
  ['DoesNotExist', [], false, true],
  ['Gt', ['4'], true, false],
  ['Lt', ['5'], false, false],
])('an affinity with the operator %s', (operator, values, withLabel, without) => {
  const terms = [{}, { matchExpressions: [{ key: 'size', operator, values }] }]
  expect([node('a', { size: '5' }), node('b')].map((each) => meetsAffinity(terms, each))).toEqual([
    withLabel,
    without,
  ])
})

describe('a volume with a node affinity', () => {
  it('is lost with its node only', () => {
    expect(lost([local('orders', 'a')], ['a'])).toEqual(['shop/orders on a'])
    expect(lost([local('orders', 'a')], ['b', 'c'])).toEqual([])
  })

  it.each([
    ['instance.hetzner.cloud/provided-by', []],
    ['openebs.io/nodeid', ['shop/disk on a']],
  ])('with a location and the key %s, loses %j with the older node', (key, expected) => {
    const labels = { 'csi.hetzner.cloud/location': 'fsn1', [key]: 'x' }
    const matchExpressions = Object.entries(labels).map(([key, value]) => ({
      key,
      operator: 'In',
      values: [value],
    }))
    const disk = pv('disk', { nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } } })
    expect(
      lost([disk], ['a'], [node('a', labels), node('b', labels, { created: '2026-03-01T00:00:00Z' })]),
    ).toEqual(expected)
  })

  it('is found by the label or the field of the node', () => {
    const field = { matchFields: [{ key: 'metadata.name', operator: 'In', values: ['a.example'] }] }
    const byField = pv('logs', { nodeAffinity: { required: { nodeSelectorTerms: [field] } } })
    expect(
      lost([local('orders', 'a'), byField], ['a.example'], [node('a.example', { [hostname]: 'a' })]),
    ).toHaveLength(2)
  })

  it('counts if it is released or unclaimed, unless its policy is Delete', () => {
    const retained = { persistentVolumeReclaimPolicy: 'Retain', ...on(hostname, 'a') }
    const volumes = [
      pv('old', retained, 'Released'),
      pv('free', { ...retained, claimRef: undefined }, 'Available'),
      pv('deleted', on(hostname, 'a'), 'Released'),
      pv('empty', { ...on(hostname, 'a'), claimRef: undefined }, 'Available'),
    ]
    expect(lost(volumes, ['a'])).toEqual(['shop/old (released) on a', 'pvc-free (no PVC) on a'])
  })

  it('is not kept by a replacement with the same label', () => {
    const spec = { hostPath: { path: '/data' }, ...on('disk', 'one') }
    const later = node('b', { disk: 'one' }, { created: '2026-03-01T00:00:00Z' })
    expect(lost([pv('orders', spec)], ['a'], [node('a', { disk: 'one' }), later])).toHaveLength(1)
    const selected = pv('orders', spec, 'Bound', { 'local.path.provisioner/selected-node': 'a' })
    expect(lost([selected], ['a'], [node('a', { disk: 'one' }), node('b', { disk: 'one' })])).toHaveLength(1)
  })

  it.each([
    ['its affinity', on(hostname, 'gone'), {}],
    ['its provisioner', on(hostname, 'label'), { 'local.path.provisioner/selected-node': 'gone' }],
  ])('stays on the deleted node that %s names', (_, spec, annotations) => {
    expect(lost([pv('orders', spec, 'Bound', annotations)], ['gone'])).toEqual(['shop/orders on gone'])
  })

  it.each(['2026-01-01T00:00:00Z', '2026-02-01T00:00:00Z'])(
    'and a directory is lost with its node of %s, although its zone has a later one',
    (created) => {
      const nodes = [
        node('a', { [zone]: 'x' }, { created }),
        node('b', { [zone]: 'x' }, { created: '2026-03-01T00:00:00Z' }),
      ]
      const volume = pv('orders', { local: { path: '/data' }, ...on(zone, 'x') })
      expect(lost([volume], ['a'], nodes)).toEqual(['shop/orders on a'])
    },
  )

  it('is a reason to refuse only if it is lost', () => {
    expect(kubeVolumeLoss(volumesOf([local('orders', 'a')], [], abc), ['a'])).toContain(
      'would be lost: shop/orders on a',
    )
    expect(kubeVolumeLoss(volumesOf([local('orders', 'a')], [], abc), ['b'])).toBeNull()
  })

  it('for a zone is lost with the last node of the zone', () => {
    const nodes = [
      node('a', { [zone]: 'x' }),
      node('b', { [zone]: 'x' }, { created: '2026-03-01T00:00:00Z' }),
      node('c'),
    ]
    expect(lost([pv('disk', on(zone, 'x'))], ['a'], nodes)).toEqual([])
    expect(lost([pv('disk', on(zone, 'x'))], ['a', 'b'], nodes)).toEqual(['shop/disk'])
  })
})

it('a volume without an affinity depends on no node', () => {
  expect(lost([pv('share', {})], ['a', 'b', 'c'])).toEqual([])
})

describe('a volume of Longhorn', () => {
  it.each<[string, Replica[], string[], number]>([
    ['survives on another replica', [replica('a'), replica('b')], ['a'], 0],
    ['is lost with all replicas', [replica('a'), replica('b')], ['a', 'b'], 1],
    ['is not kept by a failed replica', [replica('a'), replica('b', { failedAt: 't' })], ['a'], 1],
    ['is not kept by a rebuilding replica', [replica('a'), replica('b', { healthyAt: '' })], ['a'], 1],
    ['is not kept by a cordoned or dead node', [replica('a'), replica('down')], ['a'], 1],
    ['does not need a failed replica', [replica('a', { failedAt: 't' }), replica('b')], ['a'], 0],
    ['needs a failed replica if it has no other', [replica('a', { failedAt: 't' })], ['a'], 1],
  ])('%s', (_, replicas, leaving, count) => {
    expect(lost([longhorn], leaving, [...abc, node('down', {}, { usable: false })], replicas)).toHaveLength(
      count,
    )
  })

  it.each([
    ['is not kept by the replica of another volume', 'a', 'shop/media (Longhorn) on a'],
    ['counts without a PersistentVolume', 'b', 'other (no PVC) (Longhorn) on b'],
  ])('%s', (_, leaving, expected) => {
    const replicas = [replica('a'), replica('b', { volumeName: 'other' })]
    expect(lost([longhorn], [leaving], abc, replicas)).toEqual([expected])
  })
})

describe('scaling down', () => {
  const nodes = ['a', 'b', 'c'].map((name) => ({ name, host: `host-${name}`, ready: true }))
  const candidates = nodes.map(({ host }) => host)
  const lossesOf = (volumes: PersistentVolume[], replicas: Replica[] = []) =>
    lossCounter(volumesOf(volumes, replicas, abc), nodes)

  it('removes the last nodes without volumes', () => {
    const losses = lossesOf([local('orders', 'c')])
    expect(planScale({ nodes, candidates, replicas: 2, losses }).leave).toEqual(['host-b'])
    expect(beyondSize([['pool', 1]], { pool: candidates }, candidates, losses)).toEqual(['host-a', 'host-b'])
  })

  it('loses no further volume after a loss in another pool', () => {
    const losses = lossesOf([local('logs', 'a'), local('orders', 'c')])
    const groups = { old: ['host-a'], pool: ['host-b', 'host-c'] }
    expect(beyondSize(Object.entries({ old: 0, pool: 1 }), groups, candidates, losses)).toEqual([
      'host-a',
      'host-b',
    ])
  })

  it('leaves one replica of Longhorn', () => {
    const losses = lossesOf([longhorn], [replica('b'), replica('c')])
    expect(planScale({ nodes, candidates, replicas: 1, losses }).leave).toEqual(['host-c', 'host-a'])
  })
})

describe('the volumes of a reset', () => {
  const directories = ['orders', 'lost'].map(
    (name) => `deleted /var/lib/rancher/k3s/storage/pvc-${name}_shop_${name}`,
  )
  const hosts = [{ name: 'w', node: 'a', directories: [...directories, 'kept /x/storage/disk'] }]

  it('are split into deleted and remaining ones', () => {
    const volumes = [
      local('orders', 'a'),
      local('other', 'b'),
      pv('db', { local: { path: '/srv/db' }, ...on(hostname, 'a') }),
    ]
    expect(volumeLines(hosts, volumesOf(volumes, [], abc))).toEqual([
      'these volumes are deleted: shop/orders on a; shop/lost on w',
      'these volumes leave the cluster, and their files stay: disk on w, in /x/storage/disk; shop/db on a, in /srv/db',
    ])
  })

  it('are read from the hosts if the API is down', () => {
    expect(volumeLines(hosts, undefined).join()).toMatch(/deleted: shop\/orders on w; .*could not be read/)
  })
})

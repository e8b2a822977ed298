import { describe, expect, it } from 'vitest'
import { kubeVolumeOptionProblems } from '../../../../roles/kube_backup/functions/volumes.js'
import { kubeAwaitedClaims, kubeLostClaims } from '../../../../roles/kube_status/functions/workloads.js'
import { type Copy, lastCopies, type SavedVolume } from '../../../../roles/lib/backup/volumes/catalog.js'
import { pauseLimit } from '../../../../roles/lib/backup/volumes/pause.js'
import { planRepairs, type RestoreRequest } from '../../../../roles/lib/backup/volumes/plan.js'
import { generationOf } from '../../../../roles/lib/backup/volumes/save.js'
import { claimFor } from '../../../support/volumes/provisioned.js'
import { gib, node, pod, surveyed, volume, type World } from './clusters.js'

const copy: Copy = {
  time: '2026-01-01T03:00:00Z',
  machine: 'x86_64',
  kib: gib,
  bytes: 1,
  isEmpty: false,
  generation: 'first',
}
const orders = volume('orders', 'a')

describe('a restore', () => {
  const saved: SavedVolume = {
    claim: 'shop/orders',
    node: 'a',
    pv: orders,
    pvc: { ...claimFor('shop/orders'), spec: {} },
    directory: '/backup',
    copy,
  }
  const named = { scope: 'named', claims: ['shop/orders'] } as const
  const down = { nodes: [node('a', { ready: 'Unknown' }), node('b')], found: { a: null } }
  const absent = { found: { a: { kind: 'absent' } } } as const

  function outcome(world: Partial<World>, request: Partial<RestoreRequest> = {}, entry = saved): string {
    const { workplace, survey, looks } = surveyed({ volumes: [orders], ...world })
    const full = {
      backup: '/backup',
      scope: 'missing',
      claims: [],
      discards: false,
      lost: [],
      held: [],
      ...request,
    } as const
    const { repairs, skips, refusals } = planRepairs(
      workplace,
      { survey, looks, saved: [entry], claims: [], leases: [] },
      full,
    )
    return [
      ...repairs.map(
        ({ volumes, unpacks, to }) =>
          `${unpacks ? (volumes[0]!.replaces ? 'replaces' : 'restores') : 'switches to'} ${to.node}`,
      ),
      ...skips.map((text) => `skips ${text}`),
      ...refusals.map((text) => `refuses ${text}`),
    ].join('; ')
  }

  it.each<[string, Partial<World>, Partial<RestoreRequest>, RegExp]>([
    ['an absent directory', absent, {}, /^restores a$/],
    ['an empty directory', { found: { a: { kind: 'empty' } } }, {}, /^restores a$/],
    ['a reserved path', { found: { a: { kind: 'file' } } }, { scope: 'cluster' }, /^restores a$/],
    ['a directory with files', {}, { scope: 'cluster' }, /^skips shop\/orders: it exists on a$/],
    ['a named one with files', {}, named, /^refuses .*discard_volumes/],
    ['that with consent', {}, { ...named, discards: true }, /^replaces a$/],
    ['an unreachable node', down, {}, /^skips .*a cannot be read/],
    ['a named volume on it', down, { ...named, discards: true }, /^refuses .*a cannot be read/],
    ['a lost node', down, { lost: ['a'] }, /^restores b$/],
    ['a lost node that still reports', { found: { a: null } }, { lost: ['a'] }, /^skips/],
    ['a node that has left the inventory', { ...down, sites: { a: { host: null } } }, {}, /^restores b$/],
    ['such a node that still works', { found: { a: null }, sites: { a: { host: null } } }, {}, /^skips/],
    ['a deleted node', { nodes: [node('b')] }, {}, /^restores b$/],
    [
      'a reinstalled host that has not joined',
      { ...absent, sites: { a: { state: 'empty' } } },
      {},
      /^restores b$/,
    ],
    [
      'no node that suits',
      { nodes: [node('b', { spec: { unschedulable: true } })] },
      {},
      /^refuses .*b is cordoned/,
    ],
    [
      'a directory on another node',
      { found: { ...absent.found, c: { kind: 'filled' } } },
      { scope: 'cluster' },
      /^switches to c$/,
    ],
    [
      'two directories',
      { found: { c: { kind: 'filled' } } },
      { scope: 'cluster' },
      /^refuses .*a and c each have/,
    ],
    [
      'one directory on a shared disk',
      { found: { c: { kind: 'filled', inode: 0 } } },
      { scope: 'cluster' },
      /^skips .*exists/,
    ],
    [
      'a node that may have got it',
      { found: { ...absent.found, c: null } },
      { scope: 'cluster' },
      /^skips .*may have moved to c/,
    ],
    ['a deleted PVC', { volumes: [] }, {}, /^skips .*its PVC was deleted/],
    [
      'an unknown name',
      {},
      { scope: 'named', claims: ['shop/other'] },
      /^refuses shop\/other: the backup has no copy$/,
    ],
  ])('judges %s', (_, world, request, expected) => expect(outcome(world, request)).toMatch(expected))

  it('leaves a replica to the others, unless it is named', () => {
    const world = { ...absent, pods: [pod('db-0', 'a', ['orders']), pod('db-1', 'b', [])] }
    expect(outcome(world)).toMatch(/^skips .*other replicas .*cluster_restore_volumes=shop\/orders/)
    expect([outcome(world, named), outcome(world, { scope: 'cluster' })]).toEqual([
      'restores a',
      'restores a',
    ])
  })

  it('names a missing volume without a copy', () => {
    expect(outcome(absent, {}, { ...saved, copy: undefined })).toMatch(/^skips .*the backup has no copy/)
  })
})

describe('the last copy of a volume', () => {
  const kept = (copies: (Partial<Copy> | null)[], claims?: string[]) => [
    ...lastCopies(
      copies.map((each, at) => ({
        name: `${at}`,
        volumes: [{ claim: 'shop/orders', copy: each ? { ...copy, ...each } : undefined }],
      })),
      claims,
    ).keys(),
  ]

  it('is the newest', () => expect(kept([{}, {}], ['shop/orders'])).toEqual(['0']))
  it('is not replaced by a failed or an empty one', () =>
    expect(kept([null, { isEmpty: true }, {}, {}])).toEqual(['2']))
  it('is not replaced by that of a new volume', () =>
    expect(kept([{ generation: 'second' }, {}, {}])).toEqual(['0', '1']))
  it('goes with its PVC', () => expect(kept([null, {}], [])).toEqual([]))
  it('may be in a backup that cannot be read', () =>
    expect(lastCopies([{ name: 'new', volumes: undefined }], []).size).toBe(1))

  it('tells a directory that is younger than its PV from the first', () => {
    const [located] = surveyed({
      volumes: [{ ...orders, metadata: { ...orders.metadata, creationTimestamp: '1970-01-01T01:00:00Z' } }],
    }).survey.volumes
    expect([0, 3599, 7200].map((born) => generationOf(located!, { born }))).toEqual([
      'uid-orders',
      'uid-orders',
      'uid-orders 7200',
    ])
  })
})

it.each([
  [undefined, 30],
  [{}, 20.5],
  [{ periodSeconds: 2 }, 4.5],
  [{ failureThreshold: 1 }, 0.5],
])('the liveness probe %j limits a pause of 30 s to %d s', (livenessProbe, seconds) => {
  const containers = [{}, livenessProbe ? { livenessProbe } : {}]
  expect(pauseLimit([pod('db-0', 'a', [], { containers })], 30).seconds).toBe(seconds)
})

it.each([
  [undefined, false, false, []],
  ['missing', true, false, []],
  ['shop/a,shop/b', true, true, []],
  ['orders', true, false, ["'orders' is no name of a volume"]],
  ['missing,shop/a', true, false, ["'missing' is no name of a volume"]],
  ['missing', false, false, ['only a backup has volumes']],
  ['missing', true, true, ['a restore replaces only the volumes that you name']],
  [undefined, true, true, ['a restore replaces only the volumes that you name']],
])('checks --volumes %s', (given, hasBackup, discards, causes) => {
  expect(kubeVolumeOptionProblems(given, hasBackup, discards).map(({ cause }) => cause)).toEqual(causes)
})

describe('the advice of status for a lost volume', () => {
  const advice = (backup: object | undefined, ...others: ReturnType<typeof pod>[]) => {
    const waits = kubeAwaitedClaims([
      { ...pod('db-0', '', ['orders']), status: { phase: 'Pending' } },
      ...others,
    ])
    const volumes = surveyed({ volumes: [orders] }).survey.volumes.map((each) => ({ ...each, ...backup }))
    return String(kubeLostClaims([], {}, waits, { volumes, nodes: ['b'] }))
  }
  const backup = {
    backup: { path: 'backups/new', time: new Date(Date.now() - 3.5 * 3_600_000).toISOString() },
  }

  it('is the restore of the newest copy, and no deletion', () => {
    expect(advice(backup)).toMatch(
      /backups\/new has shop\/orders as it was 3 hours ago: run restore.*=missing$/,
    )
    expect(advice(backup)).not.toContain('delete')
  })
  it('has both where other replicas are ready', () =>
    expect(advice(backup, pod('db-1', 'b', []))).toMatch(/delete pvc\/orders.*volumes=shop\/orders$/))
  it('is the deletion without a copy', () =>
    expect(advice(undefined)).toMatch(/delete pvc\/orders pod\/db-0, and create the PVC again$/))
})

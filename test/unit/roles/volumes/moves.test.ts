import { describe, expect, it } from 'vitest'
import type { PodSpec } from '../../../../roles/lib/kubernetes/api/kinds.js'
import { planOf } from '../../../../roles/lib/plan/plan.js'
import type { Request } from '../../../../roles/lib/state/request.js'
import { chooseMoves, summaryOfMoves } from '../../../../roles/lib/volumes/move/plan.js'
import { isProvisioned, pinOf } from '../../../../roles/lib/volumes/provisioned.js'
import { recordsIn, settledVolumes } from '../../../../roles/lib/volumes/record.js'
import { readStored } from '../../../support/stored.js'
import { cluster } from '../plan/clusters.js'
import { gib, node, pod, surveyed, volume, type World } from './clusters.js'

const orders = volume('orders', 'a')

function movesIn(world: Partial<World>, discardClaims: string[] = []) {
  const { workplace, survey, looks } = surveyed({ volumes: [orders], ...world })
  return summaryOfMoves(
    chooseMoves(workplace, survey, looks, { leaving: ['a'], drained: ['a'], discardClaims }),
  )
}

const targets = (world: Partial<World>) => movesIn(world).moves.map(({ volumes, to }) => `${volumes} ${to}`)

describe('the target of a move', () => {
  const withPod = (spec: PodSpec, ...others: ReturnType<typeof pod>[]) => ({
    pods: [pod('db-0', 'a', ['orders'], spec), ...others],
  })
  const requests = (cpu: string) => ({ containers: [{ resources: { requests: { cpu } } }] })
  const rule = (app: string) => ({
    requiredDuringSchedulingIgnoredDuringExecution: [
      { labelSelector: { matchLabels: { app } }, topologyKey: 'kubernetes.io/hostname' },
    ],
  })
  const b = (options: Parameters<typeof node>[1]) => ({ nodes: [node('a'), node('b', options)] })
  const disk = (freeKib: number) => ({
    path: '/',
    mount: '/',
    usedKib: 100 * gib - freeKib,
    freeKib,
    inodes: null,
  })

  it.each<[string, Partial<World>]>([
    ['is not Ready', b({ ready: 'Unknown' })],
    ['is not Ready', { sites: { b: { state: 'empty' } } }],
    ['is cordoned', b({ spec: { unschedulable: true } })],
    ['is not reachable', { found: { b: null } }],
    ['lacks GNU tar', { found: { b: { lacks: 'GNU tar' } } }],
    ['has the architecture aarch64, not x86_64', { found: { b: { machine: 'aarch64' } } }],
    ['has only 512 MiB to spare', { found: { b: { disk: disk(10.5 * gib) } } }],
    ['has a directory', { found: { b: { kind: 'filled' } } }],
    [
      'has the taint gpu:NoSchedule',
      { ...withPod({}), ...b({ spec: { taints: [{ key: 'gpu', effect: 'NoSchedule' }] } }) },
    ],
    ['does not meet the node selector or affinity of shop/db-0', withPod({ nodeSelector: { disk: 'ssd' } })],
    ['has too little cpu left', withPod(requests('1500m'), pod('web-0', 'b', [], requests('0.6')))],
    [
      'has shop/db-1, which an anti-affinity keeps apart',
      withPod({ affinity: { podAntiAffinity: rule('db') } }, pod('db-1', 'b', [])),
    ],
    [
      'has shop/web-0, which an anti-affinity',
      withPod({}, pod('web-0', 'b', [], { affinity: { podAntiAffinity: rule('db') } })),
    ],
    [
      'lacks the pods that shop/db-0 has an affinity to',
      withPod({ affinity: { podAffinity: rule('cache') } }),
    ],
    [
      'cannot mount shop/static, which shop/db-0 needs too',
      {
        volumes: [orders, { ...volume('static', 'a'), metadata: { name: 'static' } }],
        pods: [pod('db-0', 'a', ['orders', 'static'])],
      },
    ],
    [
      'does not meet the node selector or affinity of shop/db',
      {
        volumes: [volume('data-db-3', 'a')],
        controllers: [
          {
            ...{ kind: 'StatefulSet', metadata: { name: 'db', namespace: 'shop' } },
            spec: {
              template: { spec: { nodeSelector: { disk: 'ssd' } } },
              volumeClaimTemplates: [{ metadata: { name: 'data' } }],
            },
          },
        ],
      },
    ],
  ])('is no node that %s', (reason, world) => {
    const { moves, obstacles } = movesIn({ nodes: [node('a'), node('b')], ...world })
    expect([moves, Object.values(obstacles)]).toEqual([
      [],
      [expect.stringContaining(`no node suits (b ${reason}`)],
    ])
  })

  it('takes a pod that just fits', () => {
    expect(targets(withPod(requests('1400m'), pod('web-0', 'b', [], requests('0.6'))))).toEqual([
      'pvc-orders b',
    ])
  })

  it('is a successor, then a node of the same pool, and not that of another replica', () => {
    const pool = { groups: ['agent', 'gpu'] }
    expect(targets({ sites: { a: pool, b: { groups: ['agent'] }, c: pool } })).toEqual(['pvc-orders c'])
    const arriving = {
      isSuccessor: true,
      arriving: { labels: { 'kubernetes.io/hostname': 'new' }, taints: [] },
    }
    expect(targets({ sites: { a: pool, b: pool, new: arriving } })).toEqual(['pvc-orders new'])
    expect(targets({ ...withPod({}, pod('db-1', 'b', [])), sites: { b: { isSuccessor: true } } })).toEqual([
      'pvc-orders c',
    ])
  })

  it('is the same for all volumes of a pod, and counts the earlier moves', () => {
    const volumes = ['one', 'two', 'three'].map((name) => volume(name, 'a'))
    expect(
      targets({ volumes, pods: [pod('db-0', 'a', ['one', 'three']), pod('db-1', 'a', ['two'])] }),
    ).toEqual(['pvc-one,pvc-three b', 'pvc-two c'])
    const { moves, obstacles } = movesIn({
      volumes,
      nodes: [node('a'), node('b')],
      found: { b: { disk: disk(12.5 * gib) } },
    })
    expect([moves.length, Object.keys(obstacles)]).toEqual([2, ['pvc-three']])
  })
})

it.each<[string, Partial<World>]>([
  ['the host of a is not reachable', { found: { a: null } }],
  ['a has no directory', { found: { a: { kind: 'absent' } } }],
  ['another PV has the same directory', { volumes: [orders, { ...orders, metadata: { name: 'twin' } }] }],
  [
    'it is ephemeral',
    {
      volumes: [volume('db-0-tmp', 'a')],
      pods: [pod('db-0', 'a', [], { volumes: [{ name: 'tmp', ephemeral: {} }] })],
    },
  ],
  [
    'the pod of shop/logs belongs to a',
    {
      pods: [
        {
          ...pod('logs', 'a', ['orders']),
          metadata: { name: 'logs', namespace: 'shop', ownerReferences: [{ kind: 'DaemonSet' }] },
        },
      ],
    },
  ],
])('a volume cannot move if %s', (reason, world) => {
  expect(Object.values(movesIn(world).obstacles)).toEqual([expect.stringContaining(reason)])
})

it.each(['/', '/srv', '/srv/../etc', '/srv/a/', 'srv/a/b', '/srv/a\nb'])(
  'the path %j is no volume of local-path',
  (path) => {
    expect([
      isProvisioned(orders),
      isProvisioned({ ...orders, spec: { ...orders.spec, local: { path } } }),
    ]).toEqual([true, false])
  },
)

describe('the plan of a removal', () => {
  const world = {
    volumes: [orders, volume('logs', 'a')],
    pods: [pod('db-0', 'a', ['orders']), pod('ssd-0', 'a', ['logs'], { nodeSelector: { disk: 'ssd' } })],
  }
  const plan = (more: Partial<Request>) => {
    const { spec, state } = cluster(['s1', 'a', 'b'], { volumes: surveyed(world).survey.volumes })
    const request: Request = {
      phases: [{ name: 'leave', changes: [{ host: 'a', node: 'a', action: 'leave', drain: true }] }],
      ...more,
    }
    return planOf(spec, { ...state, moves: movesIn(world, [...(more.discardClaims ?? [])]) }, request)
  }

  it('offers to discard only the volume that cannot move', () => {
    expect(plan({}).problems).toEqual([
      expect.stringMatching(
        /would be lost: shop\/logs on a\. shop\/logs cannot move: no node suits.*discard_claims=shop\/logs$/,
      ),
    ])
  })

  it('shows the move and the loss', () => {
    const { problems, estimates, risks } = plan({ discardClaims: ['shop/logs'] })
    expect([problems, estimates]).toEqual([
      [],
      ['shop/orders (1.0 GiB): moves from a to b, and its pod stops for a moment'],
    ])
    expect(risks).toEqual([expect.stringContaining('these volumes are lost: shop/logs on a')])
  })

  it('refuses to discard an unknown volume', () => {
    expect(plan({ discardClaims: ['shop/logs', 'shop/order'] }).problems).toEqual([
      expect.stringContaining('there is no volume shop/order'),
    ])
  })
})

describe('the stored record of a move', () => {
  const at = (stage: string) => JSON.parse(readStored('volume-move.json').replace('copying', stage))

  it.each([
    ['copying', []],
    ['parked', ['a']],
    ['switched', ['b']],
    ['moved', []],
  ])('in the stage %s stands for a missing PV on %j', (stage, nodes) => {
    expect(settledVolumes([at(stage)]).flatMap((each) => pinOf(each)!.values)).toEqual(nodes)
  })

  it('is refused if it is damaged', () => {
    expect(() => recordsIn([at('later')])).toThrow('this version cannot read it')
  })
})

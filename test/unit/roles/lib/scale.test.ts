import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { ClusterNode } from '../../../../roles/lib/cluster/cluster-view.js'
import { joinProblem } from '../../../../roles/lib/membership/joining.js'
import { choosePool } from '../../../../roles/lib/membership/pool.js'
import { reportPools } from '../../../../roles/lib/membership/pool-report.js'
import { planScale } from '../../../../roles/lib/membership/scale.js'
import { asMessages } from '../../../support/problems.js'

const node = (host: string, ready = true) => ({ name: host, host, ready })

describe('planScale', () => {
  it.each([
    ['joins new hosts', [node('a1')], ['a1', 'a2'], undefined, { join: ['a2'], leave: [], stay: ['a1'] }],
    [
      'removes the last hosts first',
      ['a1', 'a2', 'a3'].map((h) => node(h)),
      ['a1', 'a2', 'a3'],
      1,
      { join: [], leave: ['a3', 'a2'], stay: ['a1'] },
    ],
    [
      'rejoins a node that is not Ready',
      [node('a1', false)],
      ['a1'],
      1,
      { join: ['a1'], leave: [], stay: [] },
    ],
    [
      'removes all nodes if replicas is 0',
      [node('a1')],
      ['a1', 'a2'],
      0,
      { join: [], leave: ['a1'], idle: ['a2'] },
    ],
  ])('%s', (_, nodes, candidates, replicas, plan) => {
    expect(planScale({ nodes, candidates, replicas })).toMatchObject(plan)
  })

  it('changes as few nodes as possible, and assigns each host one action', async () => {
    const hosts = ['a1', 'a2', 'a3', 'a4', 'a5']
    await fc.assert(
      fc.property(fc.subarray(hosts), fc.nat({ max: 5 }), (members, replicas) => {
        const plan = planScale({ nodes: members.map((host) => node(host)), candidates: hosts, replicas })
        const { join, leave, stay, idle } = plan
        expect([...join, ...leave, ...stay, ...idle].sort()).toEqual(hosts)
        expect(join.length + stay.length).toBe(replicas)
        expect(Math.min(join.length, leave.length)).toBe(0)
      }),
    )
  })
})

describe('a pool', () => {
  const groups = {
    all: ['s1', 'a1', 'a2'],
    server: ['s1'],
    agent: ['a1', 'a2'],
    gpu: ['a2'],
    mixed: ['s1', 'a1'],
  }
  const choose = (pool: string | null, replicas: number | null) =>
    choosePool({ groups, serverGroup: 'server', servers: ['s1'], agents: ['a1', 'a2'], pool, replicas })

  it.each([
    ['gpuu', null, /no pool 'gpuu'. Did you mean 'gpu'/],
    ['mixed', null, /no pool 'mixed'.*: agent, gpu/],
    ['server', 1, /servers are not a pool/],
    ['gpu', 2, /gpu has 1 host .*from 0 to 1/],
    ['gpu', -1, /from 0 to 1/],
    [null, 1, /replicas=1 needs a pool/],
  ])('rejects pool %s with replicas=%s', (pool, replicas, problem) => {
    expect(asMessages(choose(pool, replicas))).toEqual({ problem: expect.stringMatching(problem) })
  })

  it('is a group of agents, or the whole inventory', () => {
    expect(choose('gpu', 0)).toEqual({ candidates: ['a2'] })
    expect(choose(null, null)).toEqual({ candidates: ['s1', 'a1', 'a2'] })
  })

  it('is summarized in one line of the report', () => {
    const nodes = [
      { ...node('s1'), cordoned: false },
      { ...node('a2', false), cordoned: true },
    ]
    const report = { groups, serverGroup: 'server', agentGroup: 'agent', agents: ['a1', 'a2'], nodes }
    expect(reportPools({ ...report, pool: null })).toEqual([
      'server: 1 of 1 nodes Ready: s1',
      'gpu: 0 of 1 nodes Ready: a2 (not Ready) (cordoned)',
    ])
    expect(reportPools({ ...report, pool: 'agent' })).toEqual([
      'agent: 0 of 1 nodes Ready: a2 (not Ready) (cordoned)',
    ])
  })
})

describe('new nodes', () => {
  const s1 = {
    name: 's1',
    host: 's1',
    cordoned: false,
    ready: true,
    voter: false,
    server: true,
    etcd: false,
    version: 'v1.34.8+k3s1',
    addresses: ['10.0.0.1'],
    member: null,
  } satisfies ClusterNode
  const join = (more: Partial<Parameters<typeof joinProblem>[0]> = {}) =>
    joinProblem({
      nodes: [s1],
      join: ['s2'],
      servers: ['s1', 's2'],
      release: null,
      externalDatabase: false,
      ...more,
    })

  it('cannot be servers if the cluster uses SQLite', () => {
    expect(asMessages(join())).toMatch(
      /s1 keeps the data in SQLite, which s2 cannot share.*: run cluster\.yaml/,
    )
    expect(join({ join: ['a1'] })).toBeUndefined()
    expect(join({ externalDatabase: true })).toBeUndefined()
    expect(join({ nodes: [{ ...s1, etcd: true }] })).toBeUndefined()
  })

  it('cannot be newer than the servers', () => {
    expect(asMessages(join({ join: ['a1'], release: 'v1.35.0+k3s1' }))).toMatch(
      /older version: s1\. Upgrade them first: run upgrade\.yaml/,
    )
  })
})

import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { kubeRemovalDrains } from '../../../../roles/kube_node/functions/drain.js'
import { type ClusterNode, viewCluster } from '../../../../roles/lib/cluster/cluster-view.js'
import { quorumOf, removalProblem, restartProblem } from '../../../../roles/lib/cluster/quorum.js'
import { k3sNodeOf, membersWithoutNode, parseMembers } from '../../../../roles/lib/k3s/node-list.js'
import { planRemoval } from '../../../../roles/lib/membership/removal.js'
import { reportRemoval } from '../../../../roles/lib/membership/removal-report.js'
import { asMessages } from '../../../support/problems.js'

const server = (name: string, more: Partial<ClusterNode> = {}): ClusterNode => ({
  name,
  host: name,
  cordoned: false,
  ready: true,
  voter: true,
  server: true,
  etcd: true,
  version: 'v1.34.8+k3s1',
  addresses: [],
  member: null,
  ...more,
})
const agent = (name: string, more: Partial<ClusterNode> = {}) =>
  server(name, { server: false, etcd: false, voter: false, ...more })
const hostsOf = (nodes: readonly ClusterNode[]) =>
  nodes.map(({ name, server, member }) => ({ name, server, agent: member === null, addresses: [] }))
const remove = (nodes: ClusterNode[], names: string[]) =>
  planRemoval({
    nodes,
    hosts: hostsOf(nodes),
    answering: nodes.filter((node) => node.server && node.ready).map(({ name }) => name),
    names,
  })
const threeServers = [server('s1'), server('s2'), server('s3')]

describe('the node list', () => {
  const listed = (name: string, conditions: Record<string, string>, etcd = '', removed = '') =>
    k3sNodeOf({
      kind: 'Node',
      metadata: {
        name,
        labels: { 'node-role.kubernetes.io/etcd': etcd },
        annotations: { 'etcd.k3s.cattle.io/removed-node-name': removed },
      },
      status: {
        conditions: Object.entries(conditions).map(([type, status]) => ({ type, status })),
        addresses: [{ address: '10.0.0.1' }],
      },
    })

  it('distinguishes servers, voters and removed members', () => {
    const nodes = [
      listed('s1', { Ready: 'True', EtcdIsVoter: 'True' }, 'true'),
      listed('s2', { Ready: 'False' }, 'true', 's2-0a1b2c3d'),
      listed('a1', { Ready: 'True' }),
    ]
    expect(nodes).toMatchObject([
      { name: 's1', ready: true, voter: true, server: true, etcd: true, addresses: ['10.0.0.1'] },
      { name: 's2', ready: false, voter: false, server: true, etcd: false },
      { name: 'a1', ready: true, server: false, etcd: false },
    ])
  })

  it('includes the etcd members of agentless servers', () => {
    const members = parseMembers(
      JSON.stringify({
        members: [
          { ID: 1, name: 's1-0a1b2c3d', peerURLs: ['https://10.0.0.1:2380'], clientURLs: [] },
          { ID: 2, name: 'other-00000000', peerURLs: ['https://[fd00::2]:2380'], isLearner: true },
        ],
      }),
    )
    const nodes = [listed('s1', { Ready: 'True' }, 'true')]
    const [agentlessMember] = membersWithoutNode(members, nodes)
    expect(agentlessMember).toEqual({ name: 'other-00000000', address: 'fd00::2', learner: true })
    expect(membersWithoutNode(members, nodes)).toHaveLength(1)
    const hosts = [{ name: 'edge', server: true, agent: false, addresses: ['fd00::2'] }]
    const view = viewCluster(
      new Map([['s1', { nodes, agentless: [{ ...agentlessMember!, healthy: false }] }]]),
      hosts,
    )
    expect(view.nodes[1]).toMatchObject({
      name: 'other',
      host: 'edge',
      etcd: true,
      ready: false,
      member: agentlessMember,
    })
    expect(parseMembers('404 page not found')).toEqual([])
  })
})

describe('a removal', () => {
  it('stops a server before removing its member only if the others keep the quorum', () => {
    expect(remove(threeServers, ['s1'])).toMatchObject({ plan: { apiHost: 's2', stopFirst: true } })
    expect(remove(threeServers.slice(0, 2), ['s1'])).toMatchObject({
      plan: { apiHost: 's2', stopFirst: false },
    })
    expect(remove([server('s1'), agent('a1')], ['a1'])).toMatchObject({ plan: { stopFirst: true } })
  })

  it('of several nodes begins with those that are down, and uses a server that stays', () => {
    const nodes = [
      server('s1'),
      server('s2'),
      agent('a1', { ready: false, addresses: ['10.0.0.9'] }),
      agent('a2'),
    ]
    expect(remove(nodes, ['s1', 'a1'])).toMatchObject({
      plan: {
        apiHost: 's2',
        stopFirst: false,
        leave: [{ name: 'a1', addresses: ['10.0.0.9'] }, { name: 's1' }],
      },
    })
  })

  it('counts and removes the etcd members of agentless servers', () => {
    const member = { name: 's3-0a1b2c3d', address: '10.0.0.3', learner: false }
    const down = server('s3', { ready: false, member })
    expect(asMessages(removalProblem([server('s1'), down], true))).toMatch(/1 of 2 etcd members would work/)
    expect(remove([...threeServers.slice(0, 2), down], ['s3'])).toMatchObject({
      plan: { leave: [{ member }] },
    })
  })

  it.each([
    [threeServers, ['s9'], /called s9; the nodes are s1, s2, s3/],
    [threeServers, ['s1', 's8', 's9'], /called s8.*called s9/],
    [threeServers, ['s1', 's2', 's3'], /s1, s2, s3 are the last servers/],
    [[server('s1'), agent('a1')], ['a1', 's1'], /^s1 is the last server/],
    [[server('s1', { ready: false })], ['s1'], /none of the remaining API servers/],
    [[server('s1'), server('s2', { ready: false }), agent('a1')], ['s1', 'a1'], /is reachable \(s2\)/],
    [[server('s1'), agent('a1')], ['s1'], /last server.*reset\.yaml/],
    [
      [server('s1'), server('s2', { ready: false })],
      ['s1'],
      /none of the remaining API servers is reachable \(s2\)/,
    ],
  ])('rejects an impossible request: %#', (nodes, names, problem) => {
    expect(asMessages(remove(nodes, names))).toEqual({ problem: expect.stringMatching(problem) })
  })

  it('preserves the etcd quorum at every step', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.boolean(), { minLength: 1, maxLength: 7 }),
        fc.nat(),
        fc.boolean(),
        (ready, at, force) => {
          const nodes = ready.map((up, index) => server(`s${index}`, { ready: up }))
          const name = `s${at % nodes.length}`
          const found = remove(nodes, [name])
          const remaining = nodes.filter((node) => node.name !== name)
          const healthy = remaining.filter((node) => node.ready).length
          if ('problem' in found || removalProblem(remaining, force)) return
          expect(healthy).toBeGreaterThanOrEqual(quorumOf(remaining.length))
          if (found.plan.stopFirst) expect(healthy).toBeGreaterThanOrEqual(quorumOf(nodes.length))
          if (!force) expect(healthy).toBe(remaining.length)
        },
      ),
    )
  })

  it('reports the remaining steps, and warns that an unreachable host will rejoin', () => {
    const removed = [server('s1'), agent('a1'), agent('a9', { host: null })]
    const nodes = [server('s2'), server('s3')]
    const lines = reportRemoval({
      distribution: 'k3s',
      nodes,
      answering: ['s2'],
      removed,
      unreachable: ['a1'],
      endpoint: 's1',
    }).join('\n')
    expect(lines).toMatch(/nodes now: s2, s3\n/)
    expect(lines).toMatch(
      /host of a1\. When that host starts again, it joins the cluster again: run reset\.yaml --limit a1/,
    )
    expect(lines).toMatch(/host of a9\..*uninstall k3s on its host/)
    expect(lines).toMatch(/api_endpoint s1 is the address of the removed s1/)
    expect(lines).toMatch(/two members/)
  })
})

describe('a server restart', () => {
  it('requires all other etcd members to be healthy', () => {
    expect(restartProblem('s1', threeServers)).toBeUndefined()
    expect(restartProblem('s1', [...threeServers, server('s4', { ready: false })])).toContain('s4')
    expect(restartProblem('s1', [...threeServers, server('s4', { voter: false })])).toContain('s4')
    expect(restartProblem('a1', [agent('a1'), server('s4', { ready: false })])).toBeUndefined()
  })
})

it.each([
  [true, { force: true }],
  [false, { force: true, skip_wait_for_delete_timeout: 1 }],
])('the drain of a Ready node waits for its pods only if its service runs: %s', (running, drain) => {
  const leave = [{ name: 'n1', host: 'a1', ready: true, cordoned: false, version: 'v1.34.2' }]
  const input = { kube_removal: { leave }, kube_state: { hosts: { a1: { running } } }, hostvars: { a1: {} } }
  const drains = kubeRemovalDrains({ ...input, kube_drain: {}, cluster_drain_timeout: null } as never)
  expect(drains.map((each) => each.drain)).toEqual([drain])
})

it('the drain of a Ready node without a host does not wait for overdue pods', () => {
  const leave = [{ name: 'n1', host: null, ready: true, cordoned: false, version: 'v1.34.2' }]
  const input = { kube_removal: { leave }, hostvars: {}, kube_drain: {}, cluster_drain_timeout: null }
  expect(kubeRemovalDrains(input as never)[0]!.drain).toEqual({
    force: true,
    skip_wait_for_delete_timeout: 10,
  })
})

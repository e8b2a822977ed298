import { describe, expect, it } from 'vitest'
import { type InventoryHost, viewCluster } from '../../../../roles/lib/cluster/cluster-view.js'
import { recordText } from '../../../../roles/lib/cluster/node-record.js'
import { findLeaving } from '../../../../roles/lib/membership/leaving.js'
import { identityProblem, planScale } from '../../../../roles/lib/membership/scale.js'
import { limitProblem } from '../../../../roles/lib/plan/rules/reset.js'
import { asMessages } from '../../../support/problems.js'

const node = (name: string, more = {}) => ({
  ...{ name, addresses: [`ip-${name}`], machine: `id-${name}`, version: 'v1.34.1' },
  ...{ cordoned: false, ready: true, voter: false, server: false, etcd: false },
  ...more,
})
const unread = (name: string, address = 'alias') => ({
  name,
  server: false,
  agent: true,
  addresses: [address],
})
const joined = (name: string, as: string, address?: string, machine = `id-${as}`): InventoryHost => ({
  ...unread(name, address),
  identity: { node: as, machine, joined: true },
})
const empty = (name: string, hostname: string, address?: string): InventoryHost => ({
  ...unread(name, address),
  identity: { node: hostname, machine: 'new', joined: false },
})
const answersOf = (nodes: ReturnType<typeof node>[], server = 's') =>
  new Map([[server, { nodes, agentless: [] }]])
const viewOf = (nodes: ReturnType<typeof node>[], hosts: InventoryHost[]) =>
  viewCluster(answersOf(nodes), hosts).nodes

describe('the host of a node', () => {
  it.each<[string, InventoryHost[], (string | null)[]]>([
    ['is the one that has joined as it', [joined('w1', 'b'), joined('w2', 'a')], ['w2', 'w1']],
    ['is not the one with its name', [joined('a', 'b'), joined('b', 'a')], ['b', 'a']],
    ['is not another node at its address', [joined('w', 'b', 'ip-a')], [null, 'w']],
    ['is not an empty host at its address', [empty('w', 'c', 'ip-a')], [null, null]],
    ['is the original, not its copy', [joined('copy', 'a', 'x', 'other'), joined('w', 'a')], ['w', null]],
    [
      'is a reinstalled host with its name and address',
      [empty('w', 'a', 'ip-a'), empty('B', 'c', 'ip-b')],
      ['w', 'B'],
    ],
    ['is not a new host elsewhere with its host name', [empty('w', 'a')], [null, null]],
    ['is guessed for hosts that are down', [unread('A'), unread('w', 'ip-b')], ['A', 'w']],
    ['is never guessed against an answer', [unread('a', 'ip-a'), joined('w', 'a')], ['w', null]],
    ['is not another node with its machine ID', [joined('w', 'b', 'x', 'id-a')], [null, 'w']],
    ['may have a new machine ID', [joined('w', 'a', 'x', 'other')], ['w', null]],
    ['is not a host with its name that has joined as another', [joined('a', 'c')], [null, null]],
    ['is not another server at its address', [{ ...joined('w', 'c', 'ip-a'), server: true }], [null, null]],
    ['may have further addresses', [{ ...unread('w'), addresses: ['alias', 'ip-b'] }], [null, 'w']],
    ['has only one node', [unread('a', 'ip-b')], ['a', null]],
  ])('%s', (_, hosts, expected) => {
    expect(viewOf([node('a'), node('b')], hosts).map(({ host }) => host)).toEqual(expected)
  })
})

describe('the record of a node', () => {
  const recorded = (name: string, host: string) => {
    const login = { host, address: 'alias', port: null, user: null, groups: [] }
    return node(name, { record: recordText({ cluster: 'c', login }, {}, []) })
  }

  it.each<[string, string[], InventoryHost[], (string | null)[]]>([
    ['names a host that is down', ['w2', 'w1'], [unread('w1'), unread('w2')], ['w2', 'w1']],
    ['counts more than the name of such a host', ['b', 'a'], [unread('a'), unread('b')], ['b', 'a']],
    ['does not count against an answer', ['w1', 'w2'], [joined('w1', 'b'), empty('w2', 'c')], [null, 'w1']],
    ['counts while other hosts respond', ['w1', 'w2'], [unread('w1'), joined('w2', 'b')], ['w1', 'w2']],
    ['identifies neither of two nodes of a host', ['w', 'w'], [unread('w')], [null, null]],
    ['does not count for another address', ['w1', 'w2'], [unread('w1', 'new')], [null, null]],
    ['does not count if two nodes name the host', ['w', 'w'], [unread('w', 'ip-b')], [null, 'w']],
  ])('%s', (_, [first, second], hosts, expected) => {
    const nodes = [recorded('a', first!), recorded('b', second!)]
    expect(viewOf(nodes, hosts).map(({ host }) => host)).toEqual(expected)
  })
})

it('a dead node does not belong to an empty host with only its name', () => {
  expect(viewOf([node('a', { ready: false })], [empty('w', 'a')])[0]!.host).toBeNull()
})

describe('the node to remove', () => {
  const find = (text: string, hosts: InventoryHost[], nodes = [node('a'), node('b')]) =>
    findLeaving(text, viewOf(nodes, hosts), hosts)
  const problem = (pattern: RegExp) => ({ problem: expect.stringMatching(pattern) })

  it('is named by its node or its host', () => {
    for (const text of ['w', 'a', 'A', 'host/w', 'node/a'])
      expect(find(text, [joined('w', 'a')])).toMatchObject({ name: 'a', host: 'w', absent: false })
  })

  it('needs a prefix if a node and the host of another node share a name', () => {
    const hosts = [joined('a', 'b')]
    expect(asMessages(find('a', hosts))).toEqual(problem(/say node\/a or host\/a/))
    expect(find('node/a', hosts)).toMatchObject({ name: 'a', host: null })
    expect(find('host/a', hosts)).toMatchObject({ name: 'b', host: 'a' })
  })

  it('needs a prefix also if that host is down', () => {
    expect(asMessages(find('a', [unread('a', 'ip-b'), joined('w', 'a')]))).toEqual(
      problem(/say node\/a or host\/a/),
    )
  })

  it('is not found by the name of a node after host/', () => {
    expect(asMessages(find('host/a', [joined('w', 'a')]))).toEqual(
      problem(/no host of the inventory is called a/),
    )
  })

  it('has the name from its host after its Node was deleted', () => {
    for (const text of ['w', 'c'])
      expect(find(text, [joined('w', 'c')])).toMatchObject({
        name: 'c',
        absent: true,
        cordoned: false,
        ready: false,
        voter: false,
        etcd: false,
      })
  })

  it('is never a node that runs on another machine', () => {
    const former = joined('former', 'a', 'x', 'other')
    expect(asMessages(find('former', [former]))).toEqual(problem(/another machine ID/))
    expect(asMessages(find('former', [former, joined('w', 'a')]))).toEqual(problem(/another machine ID/))
    expect(asMessages(find('host/a', [empty('a', 'a'), joined('w', 'a')]))).toEqual(
      problem(/a is not a node/),
    )
  })

  it('is not absent while a node has the address of an emptied host with a new name', () => {
    expect(asMessages(find('w', [empty('w', 'c', 'ip-a')]))).toEqual(
      problem(/the node a has its address.*node\/a$/),
    )
    expect(find('w', [empty('w', 'c', 'ip-c')])).toMatchObject({ absent: true })
  })

  it('is unknown for an unreachable host only while some node has no host', () => {
    expect(asMessages(find('w', [unread('w')]))).toEqual(problem(/w cannot be read.*a, b$/))
    expect(find('w', [unread('w'), joined('v', 'a')], [node('a')])).toMatchObject({ name: 'w', absent: true })
    expect(find('w', [unread('w')], [])).toMatchObject({ absent: true })
  })
})

describe('scaling', () => {
  const problemOf = (hosts: InventoryHost[], replicas: number, prune: boolean) => {
    const nodes = viewOf([node('a'), node('b')], hosts)
    const plan = planScale({ nodes, candidates: hosts.map(({ name }) => name), replicas })
    return identityProblem(plan, nodes, hosts, prune)
  }

  it('prunes only if every host is accounted for', () => {
    expect(asMessages(problemOf([joined('w1', 'a'), unread('w2')], 2, true))).toMatch(
      /cannot tell whether b .* w2/,
    )
    expect(problemOf([joined('w1', 'a'), unread('w2')], 2, false)).toBeUndefined()
    expect(problemOf([unread('a')], 1, true)).toBeUndefined()
    expect(problemOf([joined('w1', 'a'), empty('w2', 'c')], 2, true)).toBeUndefined()
  })

  it('wipes a leftover whose node is gone', () => {
    expect(problemOf([joined('w1', 'a'), joined('w2', 'gone')], 1, false)).toBeUndefined()
  })

  it('does not wipe a second host of a node as a leftover', () => {
    expect(asMessages(problemOf([joined('w1', 'a'), joined('w2', 'a')], 1, false))).toMatch(
      /w2 and w1 have both joined as a/,
    )
  })
})

describe('a reset with --limit', () => {
  const server = (host: InventoryHost) => ({ ...host, server: true })
  const [s, t, w] = [server(joined('s', 'a')), server(joined('t', 'c')), joined('w', 'b')]
  const problemOf = (hosts: InventoryHost[], wiped: string[], answers = answersOf([node('a'), node('b')])) =>
    limitProblem({ hosts, wiped, answers, externalDatabase: false })

  it('refuses the only server, also while its API is down', () => {
    expect(asMessages(problemOf([s, w], ['s']))).toMatch(
      /a reset of s destroys the datastore of the nodes that --limit excludes: b\./,
    )
    expect(asMessages(problemOf([s, w], ['s'], new Map()))).toMatch(/destroys the datastore .*: w\./)
  })

  it('accepts the only server if the other hosts are no nodes', () => {
    expect(problemOf([s, unread('spare')], ['s'], answersOf([node('a')]))).toBeUndefined()
  })

  it('accepts a server without an installation', () => {
    expect(problemOf([server(empty('s', 'a')), w], ['s'], new Map())).toBeUndefined()
  })

  it('refuses a node, and accepts a former one', () => {
    expect(asMessages(problemOf([s, w], ['w']))).toMatch(/^w: still a node/)
    expect(problemOf([s, joined('w', 'gone', 'ip-b')], ['w'])).toBeUndefined()
  })

  it('accepts an agent while the API is down, unless it deletes volumes', () => {
    const request = { hosts: [s, w], wiped: ['w'], answers: new Map(), externalDatabase: false }
    expect(limitProblem(request)).toBeUndefined()
    expect(asMessages(limitProblem({ ...request, withVolumes: ['w'] }))).toMatch(
      /none of s has a reachable API server.* the volumes on w\./,
    )
  })

  it('believes only the servers that remain', () => {
    expect(asMessages(problemOf([s, t], ['t'], answersOf([node('c')], 't')))).toMatch(
      /none of s has a reachable API server/,
    )
    expect(
      problemOf([s, t], ['t'], new Map([...answersOf([node('c')], 't'), ...answersOf([node('a')])])),
    ).toBeUndefined()
  })
})

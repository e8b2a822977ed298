import { expect, it } from 'vitest'
import { viewCluster } from '../../../../roles/lib/cluster/cluster-view.js'
import { removalProblem } from '../../../../roles/lib/cluster/quorum.js'
import { combineAnswers } from '../../../../roles/lib/kubeadm/cluster-info.js'
import { readMembers, spareProblem } from '../../../../roles/lib/kubeadm/members.js'
import { planRemoval } from '../../../../roles/lib/membership/removal.js'
import { limitProblem } from '../../../../roles/lib/plan/rules/reset.js'
import type { ApplyHost } from '../../../../runner/library/api.js'
import { asMessages } from '../../../support/problems.js'
import { identity, server, threeServers } from './etcd-server.js'
import { addressOf, member, nodeObject, queryResult } from './given.js'

it('allows taking a server down only if etcd responds and all other members are healthy', async () => {
  const list = await readMembers(server({ down: ['s2'] }).host, 10)
  expect(spareProblem(list, identity('s1'))).toMatch(/on s2 does not work/)
  expect(spareProblem(list, identity('s2'))).toBeUndefined()
  expect(spareProblem({ members: [], error: 'no answer', stopped: false }, identity('s1'))).toBe('no answer')
})

it.each([
  ['curl: (28) timed out', false],
  ['{"error":"no leader"}', false],
  ['curl: (7) refused\nstopped', true],
])('takes no server down if etcd returns %j', async (text, stopped) => {
  const host = { query: async () => ({ stdout: Buffer.from(text) }) } as unknown as ApplyHost
  const list = await readMembers(host, 10)
  expect([spareProblem(list, identity('s1')), list.stopped]).toEqual([
    expect.stringContaining('etcd is unreachable'),
    stopped,
  ])
})

it('finds the member of a server with a new address by its name', async () => {
  const list = await readMembers(server({ down: ['s2'] }).host, 10)
  expect([spareProblem(list, { name: 's2', addresses: [] }), list.stopped]).toEqual([undefined, false])
})

it('asks each member that has started for its own health', async () => {
  const url = 'https://192.0.2.11:2379'
  const members = [
    { ID: '1', name: 's1', peerURLs: ['https://192.0.2.11:2380'], clientURLs: [url] },
    { ID: '2', peerURLs: ['https://192.0.2.12:2380'] },
  ]
  const answer = (script: unknown) =>
    JSON.stringify(script).includes(url)
      ? `${url} {"health":"true"}{"etcdserver":"3.6.4"}`
      : JSON.stringify({ members })
  const host = { query: async (script: unknown) => ({ stdout: Buffer.from(answer(script)) }) }
  expect((await readMembers(host as unknown as ApplyHost, 10)).members).toMatchObject([
    { name: 's1', healthy: true, version: '3.6.4' },
    { name: '', healthy: false, version: null },
  ])
})

it('treats an unhealthy member as down when planning a removal, even if its node is Ready', () => {
  const hosts = threeServers.map((name) => ({ ...identity(name), agent: true }))
  const view = viewCluster(
    new Map([
      ['s1', queryResult('s1', threeServers, [member('s1'), member('s2', { healthy: false }), member('s3')])],
    ]),
    hosts,
  )
  expect(asMessages(removalProblem(view.nodes.slice(0, 2), true))).toMatch(/1 of 2 etcd members/)
})

it('refuses to reset a host that is an etcd member without a node', () => {
  const host = (name: string, node: string) => ({
    ...{ name, server: true, agent: true, addresses: [addressOf(name)] },
    identity: { node, machine: null, joined: true },
  })
  const problem = limitProblem({
    hosts: [host('s1', 's1'), host('s2', 'renamed')],
    wiped: ['s2'],
    answers: new Map([['s1', queryResult('s1', ['s1'], [member('s1'), member('s2')])]]),
    externalDatabase: false,
  })
  expect(asMessages(problem)).toMatch(/s2: still a node of the remaining cluster/)
})

it('keeps the member of a server that has the address of a dead node', () => {
  const rows = [nodeObject('s1'), nodeObject('dead', addressOf('s2'), 'Unknown'), nodeObject('s2')]
  const view = viewCluster(new Map([['s1', combineAnswers(rows, [member('s1'), member('s2')])]]), [])
  expect(planRemoval({ ...view, hosts: [], names: ['dead'] })).toMatchObject({
    plan: { leave: [{ name: 'dead', etcd: false, addresses: [] }] },
  })
})

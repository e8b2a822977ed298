import { expect, it } from 'vitest'
import { viewCluster } from '../../../../roles/kube_cluster/lib/cluster-view.js'
import { removalProblem } from '../../../../roles/kube_cluster/lib/quorum.js'
import { limitProblem } from '../../../../roles/kube_plan/lib/rules/reset.js'
import { planRemoval } from '../../../../roles/kube_remove/lib/removal.js'
import { combineAnswers } from '../../../../roles/kubeadm_cluster/lib/cluster-info.js'
import { readMembers, spareProblem } from '../../../../roles/kubeadm_cluster/lib/members.js'
import { kubeadmLeave } from '../../../../roles/kubeadm_cluster/library/kubeadm_leave.js'
import type { ApplyHost } from '../../../../runner/library/api.js'
import { asMessages } from '../../../support/problems.js'
import { addressOf, member, queryResult } from './given.js'

const threeServers = ['s1', 's2', 's3']
const identity = (name: string) => ({ name, addresses: [addressOf(name)], server: true })

/** Returns a fake server that mocks etcd's HTTP gateway, to simulate failures that a real etcd cannot produce on demand. */
function server({ down = [] as string[], removes = true } = {}) {
  let members = threeServers.map((name) => member(name))
  const requests: string[] = []
  const url = (address: string, port: number) => `https://${address}:${port}`
  const reply = ({ body, vars }: { body: string; vars: Record<string, string> }) => {
    if (body.includes('member/list'))
      return JSON.stringify({
        members: members.map(({ id, name, address }) => ({
          ID: id,
          name,
          peerURLs: [url(address, 2380)],
          clientURLs: [url(address, 2379)],
        })),
      })
    if (body.includes('/health"'))
      return members
        .map(({ name, address }) => `${url(address, 2379)} {"health":"${!down.includes(name)}"}`)
        .join('\n')
    requests.push(vars.body ?? `delete ${vars.node}`)
    if (vars.body === undefined) return 'deleted'
    if (removes) members = members.filter(({ id }) => !vars.body!.includes(id))
    return '{"error":"etcdserver: request timed out"}'
  }
  const run = async (script: never) => ({
    code: 0,
    stdout: Buffer.from(reply(script)),
    stderr: Buffer.alloc(0),
  })
  return { host: { run, query: run } as unknown as ApplyHost, requests }
}

const leave = (host: ApplyHost, node: object, timeout = 1) =>
  kubeadmLeave.apply(host, kubeadmLeave.args.parse({ nodes: [node], timeout }), {
    summary: [],
    data: undefined,
  })

it('sends one removal request with the exact member ID, even if it times out, then deletes the node', async () => {
  const { host, requests } = server()
  expect(await leave(host, identity('s3'), 20)).toMatchObject({ stdout_lines: ['gone s3'] })
  expect(requests).toEqual(['{"ID":"18293746556473829103"}', 'delete s3'])
})

it('keeps a node while etcd still lists its member', async () => {
  const { host, requests } = server({ removes: false })
  expect(await leave(host, identity('s3'))).toMatchObject({
    stdout_lines: [expect.stringMatching(/^kept s3/)],
  })
  expect(requests).not.toContain('delete s3')
})

it('does not remove a member if the others would lose quorum', async () => {
  const { host, requests } = server({ down: ['s2'] })
  expect(await leave(host, identity('s3'))).toMatchObject({
    stdout_lines: [expect.stringMatching(/no quorum/)],
  })
  expect(requests).toEqual([])
})

it('removes the member of a former host with the same address', async () => {
  const { host, requests } = server({ down: ['s3'] })
  await leave(host, { ...identity('s3'), name: 'new' }, 20)
  expect(requests[0]).toContain('18293746556473829103')
})

it('allows taking a server down only if etcd responds and all other members are healthy', async () => {
  const list = await readMembers(server({ down: ['s2'] }).host, 10)
  expect(spareProblem(list, identity('s1'))).toMatch(/on s2 does not work/)
  expect(spareProblem(list, identity('s2'))).toBeUndefined()
  expect(spareProblem({ members: [], error: 'no answer', stopped: false }, identity('s1'))).toBe('no answer')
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
  const row = (name: string, ready: string, host: string) =>
    [name, '', ready, addressOf(host), 'v1.34.3', '{}'].join('\t')
  const rows = [row('s1', 'True', 's1'), row('dead', 'Unknown', 's2'), row('s2', 'True', 's2')]
  const view = viewCluster(new Map([['s1', combineAnswers(rows, [member('s1'), member('s2')])]]), [])
  expect(planRemoval({ ...view, hosts: [], names: ['dead'] })).toMatchObject({
    plan: { leave: [{ name: 'dead', etcd: false, addresses: [] }] },
  })
})

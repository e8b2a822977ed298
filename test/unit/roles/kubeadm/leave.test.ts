import { expect, it } from 'vitest'
import { kubeadmLeave } from '../../../../roles/kubeadm_cluster/library/kubeadm_leave.js'
import type { ApplyHost } from '../../../../runner/library/api.js'
import { identity, server } from './etcd-server.js'

const leave = (host: ApplyHost, node: object, timeout = 1) =>
  kubeadmLeave.apply(host, kubeadmLeave.args.parse({ nodes: [node], timeout }), {
    summary: [],
    data: undefined,
  })

it('sends one removal request with the exact member ID, even if it times out, then deletes the node', async () => {
  const { host, requests } = server()
  expect(await leave(host, identity('s3'), 20)).toMatchObject({ nodes: [{ name: 's3', outcome: 'gone' }] })
  expect(requests).toEqual(['{"ID":"18293746556473829103"}', 'delete s3'])
})

it('keeps a node while etcd still lists its member', async () => {
  const { host, requests } = server({ removes: false })
  expect(await leave(host, identity('s3'))).toMatchObject({
    nodes: [{ name: 's3', outcome: 'kept' }],
  })
  expect(requests).not.toContain('delete s3')
})

it('does not remove a member if the others would lose quorum', async () => {
  const { host, requests } = server({ down: ['s2'] })
  expect(await leave(host, identity('s3'))).toMatchObject({
    nodes: [{ outcome: 'kept', reason: expect.stringMatching(/no quorum/) }],
  })
  expect(requests).toEqual([])
})

it('removes the member of a former host with the same address', async () => {
  const { host, requests } = server({ down: ['s3'] })
  await leave(host, { ...identity('s3'), name: 'new' }, 20)
  expect(requests[0]).toContain('18293746556473829103')
})

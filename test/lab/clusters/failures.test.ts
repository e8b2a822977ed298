import { expect, it } from 'vitest'
import { failures, play } from '../roles/play.js'
import { bad, files, inventoryWith, pidOf, sh, useCluster } from './rollback.js'

const { firstFiles } = useCluster()

// The stand-in for k3s runs no containers. test/unit/roles/lib/verify.test.ts covers the results on a real cluster.
it('verify.yaml reports nodes where pods do not start, lists the skipped checks, and deletes its namespace', async () => {
  const path = inventoryWith()
  const tested = await play(path, 'verify', '-e', 'cluster_verify_timeout=4')
  expect(tested.code).toBe(2)
  expect(failures(tested)).toContain(
    'pods on agent-1 get no IP address; pods on server-1 get no IP address; not checked: connections between pods, ' +
      'connections to services, names of services, node ports',
  )
  const namespaces = await sh('server-1', 'k3s kubectl get namespaces')
  expect(namespaces).toContain('default')
  expect(namespaces).not.toContain('tsplay-verify')

  expect(failures(await play(path, 'verify', '--limit', 'agent-1'))).toContain('--limit excludes all')

  await sh('server-1', 'k3s kubectl create namespace shop')
  const refused = await play(path, 'verify', '-e', 'cluster_verify_timeout=4 cluster_verify_namespace=shop')
  expect(await sh('server-1', 'k3s kubectl get namespaces')).toContain('shop')
  expect(failures(refused)).toContain('the namespace shop exists')
})

it('a server that rejects its settings gets its files back, registries included', async () => {
  const agent = await pidOf('agent-1')
  const played = await play(inventoryWith(bad), 'cluster')
  expect([played.code, failures(played)]).toEqual([
    2,
    expect.stringMatching(/no-such-flag.*the node works again/s),
  ])
  expect([await files(), await pidOf('agent-1')]).toEqual([firstFiles(), agent])
  const server = await pidOf('server-1')
  expect(failures(await play(inventoryWith(), 'cluster'))).toBe('')
  expect(await pidOf('server-1')).toBe(server)
})

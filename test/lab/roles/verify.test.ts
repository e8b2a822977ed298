import { afterAll, beforeAll, expect, it } from 'vitest'
import { type Lab, openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { failures, play, readInventory, writeInventory } from './play.js'

const nodes = ['server-1', 'agent-1']
let lab: Lab

beforeAll(async () => {
  lab = openLab(ourLabDir())
  await Promise.all(nodes.map((name) => lab.fresh(name)))
})
afterAll(async () => {
  await Promise.all(nodes.map((name) => lab.fresh(name)))
})

// The fake k3s of the lab runs no containers. test/unit/roles/lib/verify.test.ts covers the results on a real cluster.
it('reports nodes where pods do not start, lists the skipped checks, and deletes its namespace', async () => {
  const inventory = readInventory(lab)
  for (const { hosts } of Object.values(inventory.k3s_cluster.children))
    for (const name of Object.keys(hosts)) if (!nodes.includes(name)) delete hosts[name]
  const path = writeInventory(lab, 'verify', inventory)
  expect(failures(await play(path, 'cluster'))).toBe('')
  const tested = await play(path, 'verify', '-e', 'cluster_verify_timeout=4')
  expect(tested.code).toBe(2)
  expect(failures(tested)).toContain(
    'pods on agent-1 get no IP address; pods on server-1 get no IP address; not checked: connections between pods, ' +
      'connections to services, names of services, node ports',
  )
  const { stdout } = await lab.exec('server-1', 'sudo k3s kubectl get namespaces')
  expect(stdout).not.toContain('tsplay-verify')

  expect(failures(await play(path, 'verify', '--limit', 'agent-1'))).toContain('add one of server-1')

  await lab.exec('server-1', 'sudo k3s kubectl create namespace shop')
  const refused = await play(path, 'verify', '-e', 'cluster_verify_timeout=4 cluster_verify_namespace=shop')
  expect((await lab.exec('server-1', 'sudo k3s kubectl get namespaces')).stdout).toContain('shop')
  expect(failures(refused)).toContain('the namespace shop exists')
})

import { afterAll, beforeAll, expect, it } from 'vitest'
import { sh } from '../../lab/clusters/rollback.js'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { failures, play, playWatched, readInventory, writeInventory } from '../../lab/roles/play.js'

const lab = openLab(ourLabDir())
const servers = ['server-1', 'server-2', 'server-3']
const resetHosts = () => Promise.all(servers.map((host) => lab.fresh(host)))
const onServers = (script: string) => Promise.all(servers.map((host) => sh(host, script)))
const checkpoints = () => onServers('ls -A /etc/rancher/k3s | grep checkpoint')
const error = 'error parsing root-ca-file at /missing'

function inventoryWith(argument?: string, hosts = servers, vars: object = {}): string {
  const inventory = readInventory(lab)
  const { server, agent } = inventory.k3s_cluster.children
  server.hosts = Object.fromEntries(hosts.map((host) => [host, server.hosts[host]!]))
  agent.hosts = {}
  const settings = argument && { server_config_yaml: `kube-controller-manager-arg: [${argument}]` }
  Object.assign(inventory.k3s_cluster.vars, settings, vars)
  return writeInventory(lab, 'controllers', inventory)
}
const wrong = (hosts = servers) => inventoryWith('root-ca-file=/missing', hosts)

/** Asserts that the servers work, and match this inventory. */
async function expectHealthy(inventory: string): Promise<void> {
  expect(await onServers('k3s kubectl get --raw /readyz')).toEqual(['ok', 'ok', 'ok'])
  expect(await checkpoints()).toEqual(['', '', ''])
  const { stats } = await play(inventory, 'cluster', '--check')
  expect(servers.map((host) => stats[host]!.changed)).toEqual([0, 0, 0])
}

beforeAll(resetHosts)
afterAll(resetHosts)

it('a new server whose controllers crash fails with their error, and the corrected inventory creates the cluster', async () => {
  expect(failures(await play(wrong(), 'cluster'))).toContain(error)
  expect(failures(await play(inventoryWith(), 'cluster'))).toBe('')
  expect(await checkpoints()).toEqual(['', '', ''])
})

it('a wrong argument is rolled back on all servers', async () => {
  expect(failures(await play(wrong(), 'cluster'))).toContain(error)
  await expectHealthy(inventoryWith())
})

it('after a killed run, status names the change, and the next run rolls it back', async () => {
  const controller = new AbortController()
  await playWatched(wrong(), 'cluster', [], {
    abort: controller.signal,
    stop: controller.signal,
    onEvent: (event) =>
      event.type === 'task_started' &&
      event.task.name === 'Record that the node was Ready' &&
      controller.abort(),
  })
  expect(failures(await play(wrong(), 'status', '-e', 'strict=true'))).toContain(
    'the change of the controllers is unfinished',
  )
  expect(failures(await play(wrong(), 'cluster'))).toContain(error)
  await expectHealthy(inventoryWith())
})

it('a server that does not lead keeps its files, until all have the argument', async () => {
  const lease = await sh('server-1', 'k3s kubectl get lease -n kube-system kube-controller-manager -o json')
  const follower = servers.find((host) => !lease.includes(`"${host}_`))!
  const vars = { k3s_files: { 'ca.crt': 'any' } }
  const inventory = inventoryWith('root-ca-file=/etc/rancher/k3s/files/ca.crt', servers, vars)
  const limited = await play(inventory, 'cluster', '--limit', follower)
  expect([failures(limited), limited.output.includes('have not run yet')]).toEqual(['', true])
  expect((await checkpoints()).filter(Boolean)).toEqual(['.tsplay-checkpoint-controllers'])
  expect(failures(await play(inventory, 'cluster'))).toBe('')
  await expectHealthy(inventory)
})

it('the loss of a file that an argument names is rolled back', async () => {
  const argument = 'root-ca-file=/etc/rancher/k3s/files/ca.crt'
  expect(failures(await play(inventoryWith(argument), 'cluster'))).toContain('error parsing root-ca-file')
  await expectHealthy(inventoryWith(argument, servers, { k3s_files: { 'ca.crt': 'any' } }))
})

import { afterAll, afterEach, beforeAll, expect, it } from 'vitest'
import { isNightly } from '../../nightly.js'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { failures, play, playWatched, readInventory, writeInventory } from '../roles/play.js'

const lab = openLab(ourLabDir())
const sh = async (host: string, script: string) => (await k3sHosts(lab).sh(host, script)).text.trim()
const resetHosts = () => Promise.all(['server-1', 'agent-1'].map((host) => lab.fresh(host)))

/** Writes the inventory of one server and one agent. */
function inventoryWith(vars: Record<string, unknown> = {}): string {
  const inventory = readInventory(lab)
  const { server, agent } = inventory.k3s_cluster.children
  server.hosts = { 'server-1': server.hosts['server-1']! }
  agent.hosts = { 'agent-1': agent.hosts['agent-1']! }
  Object.assign(
    inventory.k3s_cluster.vars,
    { registries_config_yaml: 'mirrors: { first.example: {} }' },
    vars,
  )
  return writeInventory(lab, 'rollback', inventory)
}

const files = () =>
  sh(
    'server-1',
    'cd /etc/rancher/k3s && sha256sum config.yaml registries.yaml files/* /etc/systemd/system/k3s.service*',
  )
const checkpoints = () => sh('server-1', 'ls -A /etc/rancher/k3s | grep checkpoint')
const pidOf = (host: string) => sh(host, 'systemctl show -P MainPID k3s k3s-agent')
const bad = {
  extra_server_args: '--no-such-flag',
  extra_service_envs: ['GOGC=50'],
  k3s_files: { 'new.yaml': 'a: 1' },
  registries_config_yaml: 'mirrors: { second.example: {} }',
}
let before: string

beforeAll(async () => {
  await resetHosts()
  expect(failures(await play(inventoryWith(), 'cluster'))).toBe('')
  before = await files()
})
afterAll(resetHosts)

afterEach(async () => {
  expect([await files(), await checkpoints()]).toEqual([before, ''])
  expect(await sh('server-1', 'k3s kubectl get node server-1')).toContain(' Ready ')
})

it('a server that rejects its settings gets its files back, registries included', async () => {
  const agent = await pidOf('agent-1')
  const played = await play(inventoryWith(bad), 'cluster')
  expect([played.code, failures(played)]).toEqual([
    2,
    expect.stringMatching(/no-such-flag.*the node works again/s),
  ])
  expect([await files(), await pidOf('agent-1')]).toEqual([before, agent])
  const server = await pidOf('server-1')
  expect(failures(await play(inventoryWith(), 'cluster'))).toBe('')
  expect(await pidOf('server-1')).toBe(server)
})

if (isNightly)
  it('the run after a killed one rolls back', async () => {
    const controller = new AbortController()
    await playWatched(inventoryWith(bad), 'cluster', [], {
      abort: controller.signal,
      stop: controller.signal,
      onEvent: (event) =>
        event.type === 'task_started' &&
        event.task.name === 'Read the errors from the k3s log' &&
        controller.abort(),
    })
    expect(await files()).not.toBe(before)
    expect(failures(await play(inventoryWith(bad), 'cluster'))).toContain('the node works again')
  })

if (isNightly)
  it('cluster_rollback=false keeps the failed state, which a corrected inventory repairs', async () => {
    const played = await play(
      inventoryWith({ ...bad, k3s_files: {} }),
      'cluster',
      '-e',
      'cluster_rollback=false',
    )
    expect(failures(played)).toContain('The failed state was kept')
    expect(await sh('server-1', 'cat /etc/systemd/system/k3s.service')).toContain('--no-such-flag')
    expect(failures(await play(inventoryWith(), 'cluster'))).toBe('')
  })

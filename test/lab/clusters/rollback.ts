import { afterAll, afterEach, beforeAll, expect } from 'vitest'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { failures, play, readInventory, writeInventory } from '../roles/play.js'

const lab = openLab(ourLabDir())
export const sh = async (host: string, script: string) => (await k3sHosts(lab).sh(host, script)).text.trim()
const resetHosts = () => Promise.all(['server-1', 'agent-1'].map((host) => lab.fresh(host)))

/** Writes the inventory of one server and one agent. */
export function inventoryWith(vars: Record<string, unknown> = {}): string {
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

export const files = () =>
  sh(
    'server-1',
    'cd /etc/rancher/k3s && sha256sum config.yaml registries.yaml files/* /etc/systemd/system/k3s.service*',
  )
const checkpoints = () => sh('server-1', 'ls -A /etc/rancher/k3s | grep checkpoint')
export const pidOf = (host: string) => sh(host, 'systemctl show -P MainPID k3s k3s-agent')
export const bad = {
  extra_server_args: '--no-such-flag',
  extra_service_envs: ['GOGC=50'],
  k3s_files: { 'new.yaml': 'a: 1' },
  registries_config_yaml: 'mirrors: { second.example: {} }',
}

/** Creates the cluster for the tests of a file. After each test, the server must be Ready and have its first files. */
export function useCluster(): { readonly firstFiles: () => string } {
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

  return { firstFiles: () => before }
}

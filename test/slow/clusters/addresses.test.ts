import { afterAll, beforeEach, expect, it } from 'vitest'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { changes, failures, play, readInventory, writeInventory } from '../../lab/roles/play.js'
import { natCard } from '../../real/network/cards.js'

const lab = openLab(ourLabDir())
const { address } = k3sHosts(lab)
const sh = async (host: string, script: string) => (await k3sHosts(lab).sh(host, script)).text.trim()
const hosts = ['server-1', 'agent-1', 'agent-2']
const resetHosts = () => Promise.all(hosts.map((host) => lab.fresh(host)))

/** Writes an inventory whose hosts are reached under another name or address. */
function inventoryOf(listed: (host: string) => string, agents: string[], vars: object = {}): string {
  const inventory = readInventory(lab)
  const entry = (host: string) => [
    host,
    { ansible_host: listed(host), ansible_ssh_extra_args: `-o Hostname=${address(host)}` },
  ]
  inventory.k3s_cluster.children.server.hosts = Object.fromEntries([entry('server-1')])
  inventory.k3s_cluster.children.agent.hosts = Object.fromEntries(agents.map(entry))
  Object.assign(inventory.k3s_cluster.vars, vars)
  return writeInventory(lab, 'addresses', inventory)
}

async function expectNodes(...names: string[]): Promise<void> {
  const path = '{.items[*].status.addresses[?(@.type=="InternalIP")].address}'
  const found = await sh('server-1', `k3s kubectl get nodes -o 'jsonpath=${path}'`)
  expect(found.split(' ').sort()).toEqual(names.map(address).sort())
}

beforeEach(resetHosts)
afterAll(resetHosts)

it('hosts behind forwarded ports and equal NAT cards use their second cards', async () => {
  await Promise.all(hosts.map((host) => sh(host, natCard)))
  const forwarded = (...agents: string[]) => inventoryOf(() => '127.0.0.1', agents)
  expect(failures(await play(forwarded('agent-1'), 'cluster'))).toBe('')
  await expectNodes('server-1', 'agent-1')
  expect(failures(await play(forwarded('agent-1', 'agent-2'), 'scale'))).toBe('')
  await expectNodes(...hosts)
  for (const options of [[], ['--limit', 'agent-2']]) {
    const again = await play(forwarded('agent-1', 'agent-2'), 'cluster', ...options)
    expect([failures(again), new Set(Object.values(changes(again)))]).toEqual(['', new Set([0])])
  }
})

it('preflight names a web server that would lose its port to Traefik', async () => {
  const listen = "require('net').createServer().listen(80)"
  await sh('agent-1', `systemd-run --quiet /opt/tsplay-lab/node -e "${listen}"`)
  await expect.poll(() => sh('agent-1', 'ss -Hltn sport = :80')).toContain(':80')
  const preflight = async (vars: object) =>
    failures(await play(inventoryOf(address, ['agent-1'], vars), 'preflight'))
  expect(await preflight({})).toMatch(/ports: \w+ uses port 80\/tcp, and would lose its traffic to Traefik/)
  expect(await preflight({ k3s_disable: ['traefik'] })).toBe('')
})

it('an alias that the hosts cannot resolve gives way to the address of the server', async () => {
  const inventory = inventoryOf((host) => `${host}.local`, ['agent-1'], { cluster_network_check: true })
  expect(failures(await play(inventory, 'cluster'))).toBe('')
  await expectNodes('server-1', 'agent-1')
  expect(await sh('agent-1', 'cat /etc/rancher/k3s/config.yaml')).toContain(
    `https://${address('server-1')}:6443`,
  )
  expect(changes(await play(inventory, 'cluster'))).toEqual({ 'server-1': 0, 'agent-1': 0 })
})

it('scale.yaml checks the pod network of a new agent', async () => {
  expect(failures(await play(inventoryOf(address, []), 'cluster'))).toBe('')
  const scaled = await play(inventoryOf(address, ['agent-1'], { cluster_network_check: true }), 'scale')
  const checks = scaled.events.filter(
    (event) => event.type === 'host_finished' && event.task.name.startsWith('Check that pods are reachable'),
  )
  expect([failures(scaled), checks]).toMatchObject(['', [{ result: { status: 'ok' } }]])
})

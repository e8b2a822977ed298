import { readFileSync, writeFileSync } from 'node:fs'
import { connect, createServer, type Server } from 'node:net'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { parse, stringify } from 'yaml'
import { type K3sHosts, k3sHosts, oldVersion } from '../../lab/k3s/hosts.js'
import { type Lab, openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { failures, play, readInventory, root } from '../../lab/roles/play.js'

vi.setConfig({ testTimeout: 600_000 })

const nodes = ['server-1', 'server-2', 'server-3', 'agent-1', 'agent-2']
let lab: Lab
let k3s: K3sHosts
let balancer: Server
/** The load balancer's backend servers. */
let backends: string[] = []
const port = 16443

interface Group {
  hosts?: Record<string, unknown>
  children?: Record<string, Group>
}

/** Replaces an inventory's hosts with lab hosts, matched by address. Hosts without a match are dropped. */
function withHosts(group: Group, hosts: Readonly<Record<string, string>>): Group {
  const connection = readInventory(lab).k3s_cluster.vars
  const expand = (name: string): string[] => {
    const [, before, from, to] = /^(.*)\[(\d+):(\d+)\]$/.exec(name) ?? []
    if (from === undefined) return [name]
    return Array.from({ length: Number(to) - Number(from) + 1 }, (_, at) => `${before}${Number(from) + at}`)
  }
  const hostEntries = Object.entries(group.hosts ?? {}).flatMap(([name, vars]) =>
    expand(name).flatMap((address) => {
      const host = hosts[address.replace('192.0.2.', '')]
      if (host === undefined) return []
      return [
        [host, { ...(vars as object), ansible_host: k3s.address(host), ...pickSshVars(connection) }] as const,
      ]
    }),
  )
  return {
    ...group,
    ...(group.hosts ? { hosts: Object.fromEntries(hostEntries) } : {}),
    ...(group.children
      ? {
          children: Object.fromEntries(
            Object.entries(group.children).map(([name, child]) => [name, withHosts(child, hosts)]),
          ),
        }
      : {}),
  }
}
const pickSshVars = (vars: Record<string, unknown>) =>
  Object.fromEntries(Object.entries(vars).filter(([name]) => name.startsWith('ansible_ssh')))

/** Writes a copy of a bundled inventory that uses the lab's hosts and load balancer. Returns its path. */
function writeShippedInventory(name: string, hosts: Readonly<Record<string, string>>): string {
  const text = readFileSync(`${root}/inventories/${name}.yaml`, 'utf8')
  const inventory = parse(text) as Record<string, Group & { vars: Record<string, unknown> }>
  const cluster = withHosts(inventory.k3s_cluster!, hosts) as Group & { vars: Record<string, unknown> }
  const endpoint = cluster.vars.api_endpoint
    ? { api_endpoint: lab.hosts[0]!.address.replace(/\d+$/, '1'), api_port: port }
    : {}
  cluster.vars = { ...cluster.vars, ...endpoint, k3s_version: oldVersion, airgap_dir: join(lab.dir, 'k3s') }
  const path = join(lab.dir, `shipped-${name}.yaml`)
  writeFileSync(path, stringify({ k3s_cluster: cluster }), { mode: 0o600 })
  return path
}

beforeAll(async () => {
  lab = openLab(ourLabDir())
  k3s = k3sHosts(lab)
  let nextBackend = 0
  balancer = createServer((client) => {
    const server = connect(6443, k3s.address(backends[nextBackend++ % backends.length]!))
    for (const [one, other] of [
      [client, server],
      [server, client],
    ] as const)
      one.on('error', () => other.destroy()).pipe(other)
  })
  await new Promise<void>((resolve) => balancer.listen(port, resolve))
})
beforeEach(async () => {
  await Promise.all(nodes.map((name) => lab.fresh(name)))
})
afterAll(async () => {
  await Promise.all(nodes.map((name) => lab.fresh(name)))
  await new Promise((resolve) => balancer.close(resolve))
})

/** Covers the files in inventories/, except `database.yaml`, which database.test.ts covers, and `gitops.yaml`, which needs its charts. */
describe('a bundled inventory creates its cluster, and a second run changes nothing', () => {
  it.each([
    ['single', { 11: 'server-1' }, ['server-1'], 1],
    ['airgap', { 11: 'server-1', 21: 'agent-1' }, ['server-1'], 2],
    // A real load balancer skips servers that are down. This one cannot, so its only backend is the first server.
    ['ha', { 11: 'server-1', 12: 'server-2', 13: 'server-3', 21: 'agent-1', 31: 'agent-2' }, ['server-1'], 5],
    [
      'split',
      { 11: 'server-1', 12: 'server-2', 13: 'server-3', 14: 'agent-1', 21: 'agent-2' },
      ['agent-1'],
      1,
    ],
  ] as const)('%s.yaml', async (name, hosts, apiServers, count) => {
    backends = [...apiServers]
    const inventory = writeShippedInventory(name, hosts)
    const installed = await play(inventory, 'cluster')
    expect(failures(installed)).toBe('')
    const nodeList = await k3s.kubectl(apiServers[0], 'get nodes --no-headers')
    expect(nodeList.match(/ Ready /g), nodeList).toHaveLength(count)
    const again = await play(inventory, 'cluster', '--output', 'plain')
    expect(again.code, again.output).toBe(0)
    expect(again.output).toMatch(/^no changes on /m)
    // A run without changes prints little, so its output fits on one screen.
    expect(again.output.trimEnd().split('\n').length, again.output).toBeLessThan(45)
  })
})

import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type Lab, openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { watchDisks } from '../../lab/roles/disks.js'
import {
  changes,
  failures,
  type PlayResult,
  play,
  readInventory,
  writeInventory,
} from '../../lab/roles/play.js'

const nodes = ['server-1', 'server-2', 'server-3', 'agent-1', 'agent-2']
let lab: Lab

/** Writes an inventory with the given variables and without the given hosts. Returns its path. */
const inventoryWith = (vars: Record<string, unknown>, without: readonly string[] = []): string => {
  const inventory = readInventory(lab)
  Object.assign(inventory.k3s_cluster.vars, vars)
  for (const { hosts } of Object.values(inventory.k3s_cluster.children))
    for (const name of without) delete hosts[name]
  return writeInventory(lab, 'preflight', inventory)
}
/** Returns the failure messages by host. */
const failuresByHost = ({ events }: PlayResult): Record<string, string> =>
  Object.fromEntries(
    events.flatMap((event) =>
      event.type === 'host_finished' && event.result.status === 'failed'
        ? [[event.result.host, event.result.items.map((item) => item.message).join()]]
        : [],
    ),
  )
beforeAll(async () => {
  lab = openLab(ourLabDir())
  await Promise.all(nodes.map((name) => lab.fresh(name)))
})
afterAll(async () => {
  await Promise.all(nodes.map((name) => lab.fresh(name)))
})

it('passes on fresh hosts and changes nothing', async () => {
  const touched = await watchDisks(lab, nodes)
  const checked = await play(inventoryWith({}), 'preflight')
  expect(failures(checked)).toBe('')
  expect(changes(checked)).toEqual(Object.fromEntries(nodes.map((name) => [name, 0])))
  expect(await touched()).toEqual([])
})

it('reports every invalid cluster setting in the inventory', async () => {
  const touched = await watchDisks(lab, nodes)
  const refused = await play(
    inventoryWith(
      {
        k3s_version: 'v1.30',
        airgap_dir: null,
        api_endpoint: 'api.no-such-name.invalid',
        preflight_server_memory_mb: 100_000_000,
        preflight_disk_mb: 100_000_000,
        server_config_yaml: {
          'cluster-cidr': '10.0.0.0/8,fd00:42::/63',
          'service-cidr': '10.43.0.0/16,fd43::/112',
        },
      },
      ['server-3'],
    ),
    'cluster',
  )
  expect(refused.code).toBe(2)
  const first = failuresByHost(refused)['server-1']
  for (const part of [
    /memory: \d+ MiB, but a server needs 100000000 MiB/,
    /disk: \d+ MiB are free on \/\S+, but a node needs 100000000 MiB/,
    /networks: cluster-cidr 10\.0\.0\.0\/8 and service-cidr 10\.43\.0\.0\/16 overlap/,
    /networks: cluster-cidr 10\.0\.0\.0\/8 contains [0-9.]+, an address of this host/,
    /networks: cluster-cidr fd00:42::\/63 has room for 2 nodes with a \/64 each, not for 4/,
    /servers: etcd with 2 servers survives.*use 1 or 3 servers/,
    /release: 'v1\.30' is not a k3s version/,
    /endpoint: this host cannot resolve api_endpoint api\.no-such-name\.invalid/,
  ])
    expect(first).toMatch(part)
  expect(failuresByHost(refused)['agent-1']).not.toContain('memory:')
  expect(changes(refused)).toEqual({ 'server-1': 0, 'server-2': 0, 'agent-1': 0, 'agent-2': 0 })
  expect(await touched()).toEqual([])
})

it('detects a nonexistent release from the controller', async () => {
  const server = createServer((_request, response) => response.writeHead(404).end())
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done))
  try {
    const mirror = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const vars = { k3s_version: 'v1.99.0+k3s1', k3s_mirror: mirror, airgap_dir: null }
    const touched = await watchDisks(lab, nodes)
    const refused = await play(inventoryWith(vars), 'cluster')
    expect(failuresByHost(refused)['server-1']).toContain(
      `there is no v1.99.0+k3s1 at ${mirror}/v1.99.0%2Bk3s1`,
    )
    expect(Object.values(changes(refused))).toEqual([0, 0, 0, 0, 0])
    expect(await touched()).toEqual([])
  } finally {
    server.close()
  }
})

const leftovers = [
  '/var/lib/rancher/k3s/server/db/etcd',
  '/var/lib/rancher/k3s/agent/client-kubelet.crt',
  '/var/lib/kubelet/pods/x',
]

it('reports each unsuitable host with its reasons, and changes no host', async () => {
  await lab.install('agent-1', 'iptables')
  // Lab hosts share the kernel's clock, so simulate clock skew with a wrapper around `date`.
  const date = '#!/bin/sh\nexec /usr/bin/date -d "+90 seconds" "$@"\n'
  await Promise.all([
    lab.exec('server-2', 'sudo hostname server-1'),
    lab.exec(
      'server-3',
      `sudo systemd-run --unit squatter /opt/tsplay-lab/node -e 'require("net").createServer().listen(6443)'`,
    ),
    lab.exec('agent-1', 'sudo iptables -I INPUT -p tcp --dport 10250 -j DROP'),
    lab.exec(
      'agent-1',
      `printf '%s' '${date}' | sudo tee /usr/local/bin/date && sudo chmod 755 /usr/local/bin/date`,
    ),
    lab.exec(
      'agent-2',
      `sudo ip route del default; sudo mkdir -p ${leftovers.join(' ')}; sudo ip link add cni0 type bridge`,
    ),
  ])
  const { stdout: id } = await lab.exec('server-1', 'cat /etc/machine-id')
  await lab.exec('agent-2', `echo ${id.trim()} | sudo tee /etc/machine-id`)
  const touched = await watchDisks(lab, nodes)
  const refused = await play(inventoryWith({}), 'cluster')
  expect(refused.code).toBe(2)
  const problems = failuresByHost(refused)
  expect(problems['server-2']).toContain("hostname: 'server-1' is also the name of server-1")
  expect(problems['server-3']).toMatch(/ports: k3s needs port 6443\/tcp, but \S+ uses it/)
  expect(problems['server-1']).not.toContain('clock:')
  expect(problems['server-1']).toMatch(/reach: \S+ does not respond on port 10250/)
  expect(problems['agent-1']).toMatch(/clock: [89]\d s ahead of the other hosts/)
  expect(problems['agent-2']).toContain('route: no default route')
  for (const leftover of [...leftovers, '/sys/class/net/cni0'])
    expect(problems['agent-2']).toContain(`leftovers: ${leftover} belongs to another cluster`)
  expect(problems['agent-2']).toContain('identity: server-1 has the same machine-id')
  expect(Object.values(changes(refused))).toEqual([0, 0, 0, 0, 0])
  expect(await touched()).toEqual([])

  const skipped = await play(
    inventoryWith({ preflight_skip: ['identity', 'clock', 'route', 'reach', 'ports', 'hostname'] }),
    'preflight',
  )
  expect(failuresByHost(skipped)).toEqual({
    'agent-2': expect.stringMatching(/^(leftovers: [^;]*(; )?){4}$/),
  })
})

it('uses the inventory addresses if several nodes share a default-route address', async () => {
  const clusterNodes = ['server-1', 'agent-1']
  await Promise.all(clusterNodes.map((name) => lab.fresh(name)))
  const nat = [
    'ip link add nat0 type veth peer name natp',
    'ip link set nat0 up',
    'ip link set natp up',
    'ip addr add 10.0.2.15/24 dev nat0',
    'ip route replace default via 10.0.2.2 dev nat0',
  ]
  await Promise.all(clusterNodes.map((name) => lab.exec(name, `sudo sh -c '${nat.join(' && ')}'`)))
  const others = nodes.filter((name) => !clusterNodes.includes(name))
  const installed = await play(inventoryWith({}, others), 'cluster')
  expect(failures(installed)).toBe('')
  for (const name of clusterNodes) {
    const config = (await lab.exec(name, 'sudo cat /etc/rancher/k3s/config.yaml')).stdout
    const { address } = lab.hosts.find((host) => host.name === name)!
    expect(config).toContain(`node-ip: ${address}\nflannel-iface: host0\n`)
  }
  const again = await play(inventoryWith({}, others), 'cluster')
  expect(changes(again)).toEqual({ 'server-1': 0, 'agent-1': 0 })
})

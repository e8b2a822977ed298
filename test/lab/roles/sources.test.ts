import { connect } from 'node:net'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { lab, resetHosts } from './all-nodes.js'
import { host as loneHost, tryRole } from './one-host.js'
import { changes, failures, type PlayResult, play, readInventory, writeInventory } from './play.js'

// A server without a firewall, and an agent with ufw. The other hosts are outside the cluster.
const [server, agent, joining] = ['server-1', 'agent-1', 'agent-2']
const [listed, stranger] = ['server-2', 'server-3']
const node = '/opt/tsplay-lab/node'
const publicAddress = '198.51.100.11'
/** No host has this address. */
const serviceAddress = lab.hosts[0]!.address.replace(/\d+$/, '253')

const addressOf = (name: string): string => lab.hosts.find((host) => host.name === name)!.address

async function sudo(name: string, script: string): Promise<string> {
  const { code, stdout, stderr } = await lab.exec(name, `sudo sh -e <<'END'\n${script}\nEND`)
  if (code !== 0) throw new Error(`${name}: ${stderr}`)
  return stdout.trim()
}

function inventoryOf(vars: object = {}, agents = [agent]): string {
  const inventory = readInventory(lab)
  const hosts = (names: string[]) =>
    Object.fromEntries(names.map((name) => [name, { ansible_host: addressOf(name) }]))
  inventory.k3s_cluster.children.server.hosts = hosts([server])
  inventory.k3s_cluster.children.agent.hosts = hosts(agents)
  Object.assign(inventory.k3s_cluster.vars, vars)
  return writeInventory(lab, 'sources', inventory)
}

const lists = () => ({
  firewall_api_from: [addressOf(listed)],
  firewall_web_from: [addressOf(listed)],
  firewall_node_ports_from: [addressOf(listed)],
})

const succeeded = (result: PlayResult): PlayResult => {
  expect(failures(result)).toBe('')
  return result
}

/** A pod behind the host, with the DNAT that kube-proxy gives a node port, a host port and the address of a Service. */
const pod = `ip netns add pod; ip link add veth0 type veth peer name eth0 netns pod; sysctl -qw net.ipv4.ip_forward=1
ip addr add 10.42.200.1/24 dev veth0; ip link set veth0 up; ip -n pod addr add 10.42.200.2/24 dev eth0
ip -n pod link set eth0 up; ip -n pod route add default via 10.42.200.1
systemd-run --quiet ip netns exec pod ${node} -e "require('net').createServer(s => s.end()).listen(8080)"
iptables -t nat -A PREROUTING -p tcp -m multiport --dports 80,30080 -j DNAT --to 10.42.200.2:8080
iptables -I FORWARD -d 10.42.200.2 -j ACCEPT; iptables -I FORWARD -s 10.42.200.2 -j ACCEPT`

/** Answers the packets that arrive for the overlay, whose port k3s has. */
const overlay = `systemd-run --quiet ${node} -e "const u = require('dgram').createSocket('udp4')
u.on('message', (m, f) => u.send(m, f.port, f.address)).bind(18472)"
iptables -t nat -A PREROUTING -p udp --dport 8472 -j REDIRECT --to-ports 18472`

const probe = `const [host, ...ports] = process.argv.slice(1), open = new Set()
const report = () => { console.log(ports.filter(port => open.has(port)).join(' ')); process.exit() }
const found = port => open.add(port).size === ports.length && report()
setTimeout(report, 2500)
for (const port of ports)
  if (port !== '8472') require('net').connect(+port, host, () => found(port)).on('error', () => {})
  else { const u = require('dgram').createSocket('udp4').on('message', () => found(port)); setInterval(() => u.send('?', 8472, host), 100) }`

/** Returns the ports of an address that answer a host. */
const reached = (from: string, address: string, ports: string, prefix = ''): Promise<string> =>
  sudo(from, `${prefix} ${node} -e "${probe}" ${address} ${ports}`)

const all = '22 80 6443 30080'
const expectReached = (from: string, to: string, ports: string, wanted: string) =>
  expect.poll(() => reached(from, addressOf(to), ports), { timeout: 20_000 }).toBe(wanted)

const status = async (inventory: string): Promise<string> =>
  (await play(inventory, 'status', '--output=plain')).output

beforeAll(async () => {
  await resetHosts()
  for (const name of [server, agent, joining]) await lab.install(name, 'iptables', 'nftables')
  await lab.install(agent, 'ufw')
  await sudo(agent, 'ufw allow 22/tcp; ufw --force enable')
  await sudo(server, `ip address add ${publicAddress}/32 dev host0`)
}, 180_000)

afterAll(resetHosts)

describe('the overlay on a public address', () => {
  it('answers only nodes in a new cluster', async () => {
    succeeded(await play(inventoryOf(), 'cluster'))
    await sudo(server, overlay)
    await expectReached(agent, server, '8472', '8472')
    await expectReached(stranger, server, '22 6443 8472', '22 6443')
    expect(await status(inventoryOf())).not.toContain('firewall_close_overlay')
  })

  it('admits a node that joins with --limit', async () => {
    await expectReached(joining, server, '22 8472', '22')
    succeeded(await play(inventoryOf({}, [agent, joining]), 'cluster', '--limit', joining))
    await expectReached(joining, server, '8472', '8472')
    const again = succeeded(await play(inventoryOf({}, [agent, joining]), 'cluster', '--check'))
    expect(changes(again)[server]).toBe(0)
    const removal = ['-e', `node=${joining}`]
    succeeded(await play(inventoryOf({}, [agent, joining]), 'remove-node', ...removal))
    await expectReached(joining, server, '22 8472', '22')
  })

  it('stays open in a running cluster, and status reports it', async () => {
    succeeded(await play(inventoryOf({ firewall_close_overlay: false }), 'cluster'))
    expect(changes(succeeded(await play(inventoryOf(), 'cluster')))[server]).toBe(0)
    await expectReached(stranger, server, '8472', '8472')
    expect(await status(inventoryOf())).toMatch(/pod network on server-1: set firewall_close_overlay: true/)
  })
})

describe('the lists of sources', () => {
  it('refuse to block a client of the API', async () => {
    for (const name of [server, agent]) await sudo(name, pod)
    await expectReached(stranger, server, all, all)
    const client = connect(6443, addressOf(server)).on('error', () => undefined)
    await new Promise((resolve) => client.once('connect', resolve))
    const from = client.localAddress!
    const refused = await play(inventoryOf(lists()), 'cluster')
    const forced = await play(
      inventoryOf(lists()),
      'apply',
      '--check',
      '--output=plain',
      '-e',
      'firewall_cut_clients=true',
    )
    client.destroy()
    expect(failures(refused)).toContain(`would block current clients of the API: ${from}`)
    expect(succeeded(forced).output.slice(-2000)).toMatch(
      /Losses and outages\n.*will reach the API on server-1/,
    )
    await expectReached(stranger, server, all, all)
    expect(await status(inventoryOf(lists()))).toContain('firewall_api_from is not enforced on server-1')
  })

  it('open the API again if a node loses it', async () => {
    // The stand-in has no Leases. This one is of a node that has reported until now.
    const lease = `{ "apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": { "name": "behind-nat" }, "spec": { "renewTime": "${new Date().toISOString().replace('Z', '000Z')}" } }`
    await sudo(server, `echo '${lease}' | k3s kubectl -n kube-node-lease apply -f -`)
    const undone = await play(inventoryOf({ ...lists(), cluster_timeout_factor: 1 }), 'cluster')
    await sudo(server, 'k3s kubectl -n kube-node-lease delete lease behind-nat')
    expect(failures(undone)).toContain('behind-nat lost the API')
    await expectReached(stranger, server, all, all)
  })

  it('admit only their sources, nodes and pods, also to forwarded ports', async () => {
    succeeded(await play(inventoryOf(lists()), 'cluster'))
    for (const name of [listed, stranger])
      await sudo(name, `ip route add ${serviceAddress} via ${addressOf(server)}`)
    await Promise.all([
      expectReached(listed, server, all, all),
      expectReached(listed, agent, '80 30080', '80 30080'),
      expectReached(agent, server, '22 6443', '22 6443'),
      expectReached(stranger, server, all, '22'),
      expectReached(stranger, agent, all, '22'),
    ])
    expect(await reached(server, addressOf(server), '6443', 'ip netns exec pod')).toBe('6443')
    expect(await reached(listed, serviceAddress, '80')).toBe('80')
    expect(await reached(stranger, serviceAddress, '80')).toBe('')
    expect(changes(succeeded(await play(inventoryOf(lists()), 'cluster')))).toEqual({
      [server]: 0,
      [agent]: 0,
    })
    expect(await status(inventoryOf(lists()))).not.toContain('not enforced')
  })

  it('hold after a reboot, and after nftables has flushed all rules', async () => {
    await sudo(server, 'sync')
    await lab.cut(server)
    await lab.boot(server)
    await sudo(server, pod)
    await expectReached(listed, server, all, all)
    await expectReached(stranger, server, all, '22')
    await sudo(
      server,
      'systemctl start nftables; systemctl reload nftables; systemctl stop nftables; systemctl start nftables',
    )
    await expectReached(stranger, server, '22 6443', '22')
  })

  it('open with any, and leave nothing without a list', async () => {
    succeeded(await play(inventoryOf({ ...lists(), firewall_web_from: ['any'] }), 'cluster'))
    await expectReached(stranger, agent, all, '22 80')
    succeeded(await play(inventoryOf(), 'cluster'))
    await expectReached(stranger, agent, all, '22 80 30080')
    expect(await sudo(agent, 'nft list tables; find /etc -name "tsplay-web*"')).not.toContain('tsplay')
  })
})

it('lets only a list stop the run on a public host that cannot install nft', async () => {
  await sudo(
    loneHost,
    `ip address add 198.51.100.13/32 dev host0; rm -rf /etc/apt/sources.list* /var/lib/apt/lists/*`,
  )
  const run = (vars: object) => tryRole('firewall', { airgap_dir: null, ...vars })
  expect(failures(await run({}))).toBe('')
  expect(await sudo(loneHost, 'find /etc -name "tsplay-web*"')).toBe('')
  expect(failures(await run(lists()))).toMatch(/^Install nft/)
})

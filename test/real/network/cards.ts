import assert from 'node:assert/strict'
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse, stringify } from 'yaml'
import { hostOf, sshArguments, stateOf } from '../../lab/lab.js'
import { filterTraffic } from '../../lab/network.js'
import { labFiles } from '../../lab/paths.js'
import { runOrThrow } from '../../lab/run.js'
import type { Cluster } from '../driver/cluster.js'

/** A first card as VirtualBox gives it, the same on all hosts. It leads nowhere, so apt keeps the former route. */
export const natCard = `set -e
gateway=$(ip route show default | cut -d ' ' -f 3)
ip route add default via "$gateway" table 100
ip rule add uidrange "$(id -u _apt)-$(id -u _apt)" lookup 100
ip link add nat0 address 08:00:27:11:22:33 type veth peer name nat0-end
ip link set nat0-end up
ip link set nat0 up
ip address add 10.0.2.15/24 dev nat0
ip route flush exact 0.0.0.0/0
ip route add default via 10.0.2.2 dev nat0`

const privateAddress = (cluster: Cluster, host: string) =>
  cluster.addressOf(host).replace(/.*\./, '172.31.9.')

/** Replaces the inventory with that of `tsplay init`, plus the lab's settings. */
async function init(cluster: Cluster, server: string, agent: string, vars: object): Promise<void> {
  const { api_vip: _vip, firewall_enable: _enable, firewall_kind: _kind, ...labVars } = cluster.vars
  rmSync(cluster.inventory)
  await cluster.run(['init', `--server=${server}`, `--agent=${agent}`, cluster.inventory])
  const [group] = Object.values<{ vars: object }>(parse(await runOrThrow('cat', [cluster.inventory])))
  writeFileSync(cluster.inventory, stringify({ k3s_cluster: { ...group, vars: { ...labVars, ...vars } } }))
}

async function nodeAddresses(cluster: Cluster): Promise<string[]> {
  const path = '{.items[*].status.addresses[?(@.type=="InternalIP")].address}'
  return (await cluster.sh('server-1', `${cluster.kubectlCommand} get nodes -o 'jsonpath=${path}'`)).split(
    ' ',
  )
}

async function createAndVerify(cluster: Cluster, addresses: readonly string[]): Promise<void> {
  const plan = await cluster.play('cluster', '--check')
  for (const address of addresses) assert.ok(plan.includes(`: ${address} on `), plan)
  await cluster.play('cluster')
  assert.deepEqual((await nodeAddresses(cluster)).sort(), [...addresses].sort())
  await cluster.play('verify')
  await cluster.changesNothing('cluster')
}

const hosts = ['server-1', 'agent-1']

/** The hosts have SSH aliases, as `vagrant ssh-config` prints them. Logins arrive at the NAT card. */
export async function vagrant(cluster: Cluster): Promise<void> {
  const { dir } = cluster.lab
  const config = join(cluster.dir, 'ssh_config')
  const entries = hosts.map(
    (host) => `Host vm-${host}
  Hostname 127.0.0.1
  HostKeyAlias ${cluster.addressOf(host)}
  UserKnownHostsFile ${labFiles(dir).knownHosts}
  ProxyCommand ssh -W 10.0.2.15:22 ${sshArguments(dir, hostOf(dir, host)).join(' ')}
`,
  )
  writeFileSync(config, entries.join(''))
  await cluster.onAll(natCard, hosts)
  await init(cluster, 'vm-server-1', 'vm-agent-1', { ansible_ssh_common_args: `-F ${config}` })
  await createAndVerify(
    cluster,
    hosts.map((host) => cluster.addressOf(host)),
  )
}

/** The inventory has the public addresses. The bridge counts the packets between them. */
export async function privateCards(cluster: Cluster): Promise<void> {
  const { dir } = cluster.lab
  const [server, agent] = hosts.map((host) => cluster.addressOf(host)) as [string, string]
  for (const host of hosts)
    await cluster.sh(
      host,
      `ip link add private0 link host0 type macvlan mode bridge && ip link set private0 up &&
      ip address add ${privateAddress(cluster, host)}/24 dev private0`,
    )
  for (const address of [server, agent])
    await filterTraffic(dir, stateOf(dir), '-o', stateOf(dir).bridge, '-d', address, '-j', 'DROP')
  await init(cluster, server, agent, { cluster_node_network: '172.31.9.0/24' })
  await createAndVerify(
    cluster,
    hosts.map((host) => privateAddress(cluster, host)),
  )
  const rules = (await runOrThrow('iptables-save', ['-c', '-t', 'filter'])).split('\n')
  const counters = rules.filter((rule) => rule.includes(stateOf(dir).bridge) && rule.endsWith('DROP'))
  assert.deepEqual(
    counters.map((rule) => rule.split(' ')[0]),
    ['[0:0]', '[0:0]'],
  )
}

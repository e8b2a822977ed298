import assert from 'node:assert/strict'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import { eventually } from '../driver/eventually.js'
import type { ExampleCluster } from '../k3s/example.js'
import { leftovers } from '../k3s/leftovers.js'
import { apply } from '../shared/apply.js'
import { readStatus } from '../shared/status.js'
import { expectNote } from './application.js'
import { latestBackup } from './backups.js'

/** Two hosts outside the cluster. */
const [listed, stranger] = ['server-2', 'server-3']

/** Returns the targets, as ADDRESS/PORT, that a host can connect to. */
async function reached(cluster: ExampleCluster, host: string, targets: readonly string[]): Promise<string[]> {
  const script = `for to in ${targets.join(' ')}; do timeout 4 bash -c ": </dev/tcp/$to" 2>/dev/null && echo "$to" & done; wait`
  const lines = (await cluster.sh(host, script)).split('\n')
  return targets.filter((target) => lines.includes(target))
}

async function expectIngress(
  cluster: ExampleCluster,
  addresses: readonly string[],
  state: 'open' | 'restricted',
): Promise<void> {
  const nodePorts = await cluster.kubectl(
    "-n kube-system get service traefik -o 'jsonpath={.spec.ports[*].nodePort}'",
  )
  const targets = addresses.flatMap((address) =>
    [80, 443, ...nodePorts.split(' ')].map((port) => `${address}/${port}`),
  )
  for (const host of [listed, 'server-1'])
    await eventually(async () => assert.deepEqual(await reached(cluster, host, targets), targets))
  assert.deepEqual(await reached(cluster, stranger, targets), state === 'open' ? targets : [])
}

const moveNodePort = (cluster: ExampleCluster) =>
  cluster.kubectl(
    `-n kube-system patch service traefik -p '{"spec":{"ports":[{"port":80,"nodePort":30081}]}}'`,
  )

const statusProblems = async (cluster: ExampleCluster) => (await readStatus(cluster)).problems.join('\n')

export async function webSources(cluster: ExampleCluster): Promise<void> {
  const { lab, hosts } = cluster
  const { address } = k3sHosts(lab)
  const addresses = hosts.map(address)
  for (const host of hosts) await lab.install(host, 'ufw', 'nftables')
  await cluster.sh('server-1', 'ufw allow 22/tcp && ufw --force enable')
  cluster.set({ firewall_web_from: [address(listed)] })
  assert.match(await statusProblems(cluster), /firewall_web_from is not enforced/)
  await expectIngress(cluster, addresses, 'open')

  assert.match(await apply(cluster), /Losses and outages\n.*firewall_web_from/)
  assert.doesNotMatch(await statusProblems(cluster), /firewall_web_from/)
  await expectIngress(cluster, addresses, 'restricted')
  const otherService = addresses.map((each) => `${each}/30080`)
  assert.deepEqual(await reached(cluster, stranger, otherService), otherService)
  await cluster.kubectl(`exec deployment/notes -- timeout 10 wget -qO- http://${addresses[0]}/ingress`)

  await moveNodePort(cluster)
  await cluster.sh('agent-1', 'systemctl enable --now nftables')
  assert.match(await statusProblems(cluster), /firewall_web_from.*server-1, agent-1/)
  await apply(cluster)
  await cluster.play('reboot', '--limit=agent-1')
  for (const action of ['status', 'reload', 'restart']) {
    await cluster.sh('agent-1', `systemctl ${action} nftables`)
    await expectIngress(cluster, addresses, 'restricted')
  }

  cluster.set({ firewall_web_from: undefined })
  await apply(cluster)
  await expectIngress(cluster, addresses, 'open')
  await expectNote(cluster)
}

/** The backup has another node port than the firewall. */
export async function restoredIngress(cluster: ExampleCluster): Promise<void> {
  const { address } = k3sHosts(cluster.lab)
  await moveNodePort(cluster)
  cluster.set({ firewall_web_from: [address(listed)] })
  await cluster.play('cluster')
  await cluster.play('restore', ...latestBackup(cluster).options)
  assert.doesNotMatch(await cluster.kubectl('-n kube-system get service traefik'), /80:30081/)
  await expectIngress(cluster, cluster.hosts.map(address), 'restricted')
}

/** A new cluster with IPv6 and host-gw: the first run restricts the ingress, and a reset leaves no route. */
export async function dualStack(cluster: ExampleCluster): Promise<void> {
  const { lab, hosts } = cluster
  const { address } = k3sHosts(lab)
  const address6 = (host: string): string => `fd00:1ab::${address(host).split('.')[3]}`
  await cluster.freshHosts()
  for (const host of hosts) await lab.install(host, 'nftables')
  for (const host of [...hosts, listed, stranger])
    await cluster.sh(
      host,
      `ip address replace ${address6(host)}/64 dev host0 nodad && ip route replace default via fd00:1ab::1`,
    )
  cluster.placeGroups({})
  cluster.set({
    cluster_charts: undefined,
    cluster_node_ip: "<%= ansible_host %>,fd00:1ab::<%= ansible_host.split('.')[3] %>",
    server_config_yaml: {
      'flannel-backend': 'host-gw',
      'cluster-cidr': '10.42.0.0/16,fd00:42::/56',
      'service-cidr': '10.43.0.0/16,fd00:43::/112',
    },
    firewall_web_from: [address(listed), address6(listed)],
  })
  await apply(cluster)
  await expectIngress(cluster, [...hosts.map(address), ...hosts.map(address6)], 'restricted')

  const routes = 'ip -4 route show root 10.42.0.0/16; ip -6 route show root fd00:42::/56'
  for (const found of await cluster.onAll(routes)) assert.equal(found.match(/ via /g)?.length, 2)
  await cluster.play('reset', cluster.confirmation)
  const rules = 'nft list tables | grep tsplay; find /etc -name "tsplay-web*"'
  assert.deepEqual(await cluster.onAll([routes, rules, leftovers].join('\n')), ['', ''])
}

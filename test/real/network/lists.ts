/** Steps in a cluster whose API admits only the controller, on hosts without a firewall. */
import assert from 'node:assert/strict'
import { stateOf } from '../../lab/lab.js'
import { type Cluster, isKubeadm } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import type { LossyCluster } from '../losses/cluster.js'
import { contextOf, latestBackup } from '../shared/backups.js'

const reached = '/run/reached-apis'

/** The last host of the lab that the cluster does not use. */
const strangerOf = ({ lab, hosts }: Cluster): string =>
  lab.hosts.findLast(({ name }) => /^(server|agent)-/.test(name) && !hosts.includes(name))!.name

/** Lets an unlisted host try the API of each server twice a second, for at most an hour. */
export async function startStranger(cluster: Cluster): Promise<void> {
  const servers = cluster.lab.hosts.filter(({ kind }) => kind === 'server').map(({ address }) => address)
  const attempts = servers.map(
    (address) => `{ timeout 0.4 bash -c ": </dev/tcp/${address}/6443" && echo ${address}; } &`,
  )
  await cluster.sh(
    strangerOf(cluster),
    `echo 'while sleep 0.5; do ${attempts.join(' ')} wait; done >>${reached} 2>/dev/null' >/run/stranger.sh
systemd-run --quiet --unit=stranger --property=RuntimeMaxSec=3600 sh /run/stranger.sh`,
  )
}

/** Asserts that it has never reached an API, although it reaches the server. */
export async function expectStrangerOut(cluster: Cluster): Promise<void> {
  const ssh = `timeout 5 bash -c ': </dev/tcp/${cluster.addressOf(cluster.servers[0]!)}/22'`
  assert.equal(
    await cluster.sh(strangerOf(cluster), `systemctl -q is-active stranger && ${ssh} && cat ${reached}`),
    '',
  )
}

export const sourceSettings = ({ lab }: Cluster) => ({
  firewall_enable: false,
  firewall_api_from: [`${stateOf(lab.dir).subnet}.1`],
})

const nodes = (cluster: Cluster) => cluster.kubectl("get nodes -o 'jsonpath={.items[*].metadata.name}'")
const uidOf = (cluster: Cluster, node: string) =>
  cluster.kubectl(`get node ${node} -o 'jsonpath={.metadata.uid}'`)

export async function scaleDownAndUp(cluster: LossyCluster): Promise<void> {
  const scale = (replicas: string) =>
    cluster.tsplay(['scale', '--yes', '--pool', 'agent', '--replicas', replicas])
  await scale('1')
  assert.doesNotMatch(await nodes(cluster), /agent-2/)
  await scale('2')
  await cluster.expectData()
}

export async function rejoinAgent(cluster: LossyCluster): Promise<void> {
  const before = await uidOf(cluster, 'agent-2')
  await cluster.tsplay(['reset', 'agent-2', '--rejoin', '--yes'])
  assert.notEqual(await uidOf(cluster, 'agent-2'), before)
  await cluster.expectData()
}

/** Each of these would stop the join, so the node must keep its installation. */
export async function refusedRejoins(cluster: Cluster): Promise<void> {
  const before = await uidOf(cluster, 'agent-2')
  const refuses = (refusal: RegExp, vars: object = {}) =>
    cluster.refuses(
      refusal,
      'reset',
      'cluster_reset_nodes=agent-2',
      'cluster_reset_rejoin=true',
      JSON.stringify(vars),
    )
  const deadMirror = `http://${cluster.addressOf('server-1')}:9`
  await refuses(/could not fetch/, {
    airgap_dir: null,
    [isKubeadm(cluster) ? 'kubeadm_mirror' : 'k3s_mirror']: deadMirror,
  })
  if (!isKubeadm(cluster))
    await refuses(/no setting 'no-such-key'/, { agent_config_yaml: { 'no-such-key': 1 } })
  await cluster.sh(
    'server-1',
    `nft add table inet own; nft 'add chain inet own in { type filter hook input priority 0; }'
nft add rule inet own in ip saddr ${cluster.addressOf('agent-2')} tcp dport 6443 ct state new drop`,
  )
  await refuses(/does not respond on port 6443/)
  await cluster.sh('server-1', 'nft delete table inet own')
  assert.equal(await uidOf(cluster, 'agent-2'), before)
}

export async function growToThreeServers(cluster: LossyCluster): Promise<void> {
  await cluster.reinstall(['server-2', 'server-3'])
  cluster.setGroups(['server-1', 'server-2', 'server-3'], cluster.agents)
  await cluster.tsplay(['apply', '--yes'])
  await cluster.expectData()
}

export async function replaceDeadAgent(cluster: LossyCluster): Promise<void> {
  await cluster.cut(['agent-2'])
  await eventually(async () => assert.match(await cluster.kubectl('get node agent-2'), /NotReady/))
  await cluster.substitute(['agent-2'])
  await cluster.tsplay(['apply', '--yes', '--prune'])
  await cluster.expectData()
}

/** The last server is empty, and must join the restored one. */
export async function restoreWithNewServer(cluster: LossyCluster): Promise<void> {
  await cluster.tsplay(['backup'])
  await cluster.kubectl('create namespace later')
  await cluster.reinstall(cluster.servers.slice(-1))
  await cluster.tsplay(['restore', latestBackup(cluster), '--confirm', contextOf(cluster)])
  assert.doesNotMatch(await cluster.kubectl('get namespaces -o name'), /later/)
  await cluster.expectData()
}

/** The situations of the recorded plans, by the state of the cluster. Both distributions share them. */
import assert from 'node:assert/strict'
import { cpSync, mkdirSync, rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { kubeadmReleases } from '../../lab/kubeadm/releases.js'
import { type Cluster, isKubeadm } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { map, object } from '../objects/samples.js'
import { volumeManifest } from '../shared/in-use.js'
import { expectPlans } from './record.js'

const threeServers = ['server-1', 'server-2', 'server-3']
const twoAgents = ['agent-1', 'agent-2']

/** Returns the variables of a version. A plan runs none of its programs, so the installed ones stand in for those that the lab lacks. */
function version(cluster: Cluster, minors: 1 | 2 | -1): object {
  if (!isKubeadm(cluster)) {
    const k3s_version = { 1: 'v1.34.2+k3s1', 2: 'v1.35.0+k3s1', '-1': 'v1.32.9+k3s1' }[minors]
    if (minors > 0) return { k3s_version, airgap_dir: join(cluster.lab.dir, 'k3s', k3s_version) }
    const airgap_dir = join(cluster.dir, k3s_version)
    cpSync(String(cluster.vars.airgap_dir), airgap_dir, { recursive: true })
    return { k3s_version, airgap_dir }
  }
  const kubeadm_version = { 1: 'v1.34.3', 2: 'v1.35.0', '-1': 'v1.32.9' }[minors]
  const airgap_dir = join(cluster.dir, kubeadm_version)
  rmSync(airgap_dir, { recursive: true, force: true })
  mkdirSync(airgap_dir)
  for (const name of [kubeadmReleases[0], kubeadm_version])
    symlinkSync(join(String(cluster.vars.airgap_dir), kubeadmReleases[0]), join(airgap_dir, name))
  return { kubeadm_version, airgap_dir }
}

function kubeletSetting(cluster: Cluster): object {
  if (isKubeadm(cluster))
    return { kubeadm_kubelet_config: { ...(cluster.vars.kubeadm_kubelet_config as object), maxPods: 99 } }
  const flag = '--kubelet-arg=max-pods=99'
  return { extra_server_args: flag, extra_agent_args: flag }
}

const fixedSetting = (cluster: Cluster): object =>
  isKubeadm(cluster)
    ? { kubeadm_pod_subnet: '10.99.0.0/16' }
    : { extra_server_args: '--cluster-cidr=10.99.0.0/16' }

/** Runs `action` while a node has a local volume. */
async function withVolume(cluster: Cluster, node: string, action: () => Promise<void>): Promise<void> {
  const [volume] = volumeManifest(cluster, node).split('---')
  await cluster.kubectl(`apply -f - <<'END'\n${volume}  claimRef: { namespace: shop, name: orders }\nEND`)
  await action()
  await cluster.kubectl('delete pv orders-disk')
}

/** Needs empty hosts, and an inventory with server-1 and agent-1. */
const plansOfEmptyHosts = (cluster: Cluster): Promise<void> =>
  expectPlans(cluster, 'empty', {
    'apply creates a cluster': { command: 'apply', vars: { cluster_manifests: [map('notes')] } },
    'cluster creates a single server': { command: 'cluster', agents: [] },
    'cluster cannot begin with an agent': { command: 'cluster --limit agent-1' },
    'upgrade finds no cluster': { command: 'upgrade', vars: version(cluster, 1) },
    'scale finds no cluster': { command: 'scale' },
    'remove-node finds no cluster': { command: 'remove-node agent-1' },
  })

/** Creates that cluster. agent-2 stays empty. */
async function plansOfOneServer(cluster: Cluster): Promise<void> {
  await cluster.play('apply')
  const [setting, next] = [kubeletSetting(cluster), version(cluster, 1)]
  const grown = { agents: twoAgents }
  const unreachable = ['agent-1']
  await expectPlans(cluster, 'one-server', {
    'apply has nothing to do': { command: 'plan' },
    'apply changes a setting': { command: 'plan', vars: setting },
    'apply upgrades': { command: 'plan', vars: next },
    'apply refuses a setting that cannot change': { command: 'apply', vars: fixedSetting(cluster) },
    'apply keeps a node that left the inventory': { command: 'plan', agents: [] },
    'apply swaps an agent': { command: 'apply --prune', agents: ['agent-2'] },
    'apply stops at an unreachable agent': { command: 'apply', vars: setting, unreachable },
    'apply skips an unreachable agent': { command: 'plan --skip-unreachable', vars: setting, unreachable },
    'cluster adds an agent and changes a setting': { command: 'cluster', vars: setting, ...grown },
    'cluster changes only the limit': { command: 'cluster --limit agent-1', vars: setting },
    'cluster removes no node': { command: 'cluster', agents: [] },
    'upgrade changes only the version': { command: 'upgrade', vars: { ...next, ...setting }, ...grown },
    'upgrade skips no minor version': { command: 'upgrade', vars: version(cluster, 2) },
    'upgrade does not go back': { command: 'upgrade', vars: version(cluster, -1) },
    'upgrade does not begin with an agent': { command: 'upgrade --limit agent-1', vars: next },
    'scale adds an agent, and restarts no Ready node': { command: 'scale', vars: setting, ...grown },
    'scale lacks hosts': { command: 'scale --pool agent --replicas 3', ...grown },
    'scale prunes': { command: 'scale --prune', agents: [] },
    'replace joins before it removes': {
      command: 'replace --pool agent --old agent-1 --replicas 1',
      ...grown,
    },
    'replace lacks a new host': { command: 'replace --pool agent --old agent-1 --replicas 1' },
    'remove-node removes an agent': { command: 'remove-node agent-1' },
    'remove-node keeps the last server': { command: 'remove-node server-1' },
    'remove-node knows no such node': { command: 'remove-node agent-9' },
    'remove-node cannot reach a working node': { command: 'remove-node agent-1', unreachable },
  })
}

/** Needs the same cluster. It gives it objects, a label and a volume for a while. */
async function plansOfClusterInUse(cluster: Cluster): Promise<void> {
  const applied = {
    cluster_manifests: [object('v1', 'Namespace', 'shop'), map('notes'), map('dropped')],
    cluster_node_labels: { rack: 'r1' },
  }
  const edited = { cluster_manifests: [map('notes', '2'), map('added')], cluster_node_labels: { zone: 'a' } }
  await cluster.play('addons', JSON.stringify(applied))
  await withVolume(cluster, 'agent-1', () =>
    expectPlans(cluster, 'in-use', {
      'addons has nothing to do': { command: 'addons', vars: { ...applied, ...kubeletSetting(cluster) } },
      'addons edits objects and labels': { command: 'addons', vars: edited },
      'apply edits objects and labels, and keeps data': { command: 'plan', vars: edited },
      'apply discards data': { command: 'plan --discard-data' },
      'cluster keeps what left the inventory': { command: 'cluster' },
      'apply keeps a node with a volume': { command: 'apply --prune', vars: applied, agents: [] },
      'scale keeps a node with a volume': { command: 'scale --pool agent --replicas 0', vars: applied },
      'replace keeps a node with a volume': {
        command: 'replace --pool agent --old agent-1 --replicas 1',
        vars: applied,
        agents: twoAgents,
      },
      'remove-node keeps a node with a volume': { command: 'remove-node agent-1 --force-removal' },
      'remove-node discards a volume': { command: 'remove-node agent-1 --discard-volumes' },
    }),
  )
  await cluster.play('apply', 'discard_data=true')
}

/** Grows the cluster to three servers and two agents. */
async function plansOfThreeServers(cluster: Cluster): Promise<void> {
  cluster.setGroups(threeServers, twoAgents)
  await cluster.play('apply')
  const [setting, next] = [kubeletSetting(cluster), version(cluster, 1)]
  await withVolume(cluster, 'agent-2', () =>
    expectPlans(cluster, 'three-servers', {
      'apply restarts servers one at a time': { command: 'plan', vars: setting },
      'apply upgrades and changes a setting': { command: 'apply', vars: { ...next, ...setting } },
      'apply shrinks a pool': { command: 'plan', vars: { cluster_pool_sizes: { agent: 1 } } },
      'apply removes the first server': { command: 'apply --prune', servers: threeServers.slice(1) },
      'cluster keeps a pool that is too large': {
        command: 'cluster',
        vars: { cluster_pool_sizes: { agent: 1 } },
      },
      'cluster does not turn an agent into a server': {
        command: 'cluster',
        servers: [...threeServers, 'agent-1'],
        agents: ['agent-2'],
      },
      'upgrade takes agents in batches': { command: 'upgrade', vars: { ...next, cluster_agents_at_once: 2 } },
      'scale removes the node without a volume': { command: 'scale --pool agent --replicas 1' },
      'replace needs no new host': { command: 'replace --pool agent --old agent-1 --replicas 1' },
      'remove-node removes two servers and an agent': { command: 'remove-node server-1 server-2 agent-1' },
    }),
  )
}

/** Needs that cluster. It cuts the power of a server and an agent. */
async function plansOfLostHosts(cluster: Cluster): Promise<void> {
  const lost = ['server-3', 'agent-2']
  for (const host of lost) await cluster.lab.cut(host)
  await eventually(async () =>
    assert.equal((await cluster.kubectl('get nodes')).match(/NotReady/g)?.length, 2),
  )
  const left = { servers: threeServers.slice(0, 2), agents: ['agent-1'] }
  await expectPlans(cluster, 'lost-hosts', {
    'apply skips no server': { command: 'apply --skip-unreachable', lost },
    'apply removes lost nodes first': { command: 'apply --prune', vars: kubeletSetting(cluster), ...left },
    'cluster risks no quorum': { command: 'cluster', vars: kubeletSetting(cluster), ...left },
    'upgrade risks no quorum': { command: 'upgrade', vars: version(cluster, 1), ...left },
    'scale prunes lost nodes': { command: 'scale --prune', ...left },
    'replace removes a lost agent': {
      command: 'replace --pool agent --old agent-2 --replicas 1',
      servers: left.servers,
      lost,
    },
    'remove-node removes lost nodes': { command: 'remove-node server-3 agent-2', lost },
    'remove-node risks no quorum': { command: 'remove-node server-2', lost },
  })
}

/** Each step builds on the one before. */
export const planSteps = {
  plansOfEmptyHosts,
  plansOfOneServer,
  plansOfClusterInUse,
  plansOfThreeServers,
  plansOfLostHosts,
}

import assert from 'node:assert/strict'
import { whileServing } from '../applications/client.js'
import { placeSite } from '../applications/site.js'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { createCanaries } from '../shared/canaries.js'
import { readPlan } from '../shared/plan.js'
import { claim, createLedger, whileWriting } from '../volumes/ledger.js'
import { useDownloads } from './downloads.js'

export const listing = "find /etc /opt /usr/local /var/lib/dpkg -xdev -printf '%p %T@\\n' | sort | sha256sum"

/** Verifies that check mode writes nothing. */
export async function check(cluster: Cluster): Promise<void> {
  const before = await cluster.onAll(listing)
  await cluster.play('cluster', '--check', '--diff')
  assert.deepEqual(await cluster.onAll(listing), before)
}

export async function create(cluster: Cluster): Promise<void> {
  assert.match(await cluster.play('cluster'), /kubectl .*--context \S+ get nodes\s*$/)
  await createCanaries(cluster)
}

export async function again(cluster: Cluster): Promise<void> {
  await cluster.changesNothing('cluster')
}

/** Checks that the plan lists a changed setting and the nodes to restart, and contains no secret. */
export async function plan(cluster: Cluster): Promise<void> {
  const edit = {
    kubeadm_kubelet_config: { ...(cluster.vars.kubeadm_kubelet_config as object), maxPods: 99 },
    kubeadm_cluster_config: {
      ...(cluster.vars.kubeadm_cluster_config as object),
      scheduler: { extraArgs: { 'a-secret': 'S3CRET' } },
    },
  }
  const { settings, steps } = await readPlan(cluster, 'cluster', JSON.stringify(edit))
  const maxPods = settings.find(({ name }) => name === 'kubelet.maxPods')
  assert.deepEqual([maxPods?.before, maxPods?.after], [null, '99'])
  assert.deepEqual(steps[0], { action: 'restart', nodes: ['server-1'], note: 'control plane' })
  assert.ok(
    steps.some(
      ({ action, nodes, note }) => action === 'restart' && nodes.includes('agent-1') && note === 'kubelet',
    ),
    JSON.stringify(steps),
  )
  assert.doesNotMatch(await cluster.play('cluster', '--check', '--diff', JSON.stringify(edit)), /S3CRET/)
}

export async function verify(cluster: Cluster): Promise<void> {
  for (const status of await cluster.onAll('ufw status')) assert.match(status, /Status: active/)
  await cluster.play('verify')
}

/** Both replicas of a site without a budget begin on the node that reboots. */
async function rebootWhileServing(cluster: Cluster): Promise<void> {
  await placeSite(cluster, 'agent-2', 5)
  await whileServing(
    cluster,
    'reboot --drain',
    () => cluster.play('reboot', '--node=agent-2', '--drain'),
    cluster.servers[0],
  )
  await cluster.kubectl('delete deployment,service,ingress site')
}

/** Joins an agent that downloads everything, reboots it, and moves the Deployment to it. */
async function joinByDownloads(cluster: Cluster): Promise<void> {
  const { agents } = cluster
  cluster.setAgents([...agents, 'agent-2'])
  // Without a folder of files, all hosts use the internet.
  const downloads = cluster.vars.airgap_dir ? await useDownloads(cluster, 'agent-2') : undefined
  try {
    assert.match(await cluster.play('scale'), /Pods on 3 nodes respond/)
    await rebootWhileServing(cluster)
    await cluster.kubectl(`cordon ${agents.join(' ')}`)
    await cluster.kubectl('rollout restart deployment/canary')
    await cluster.kubectl('rollout status deployment/canary --timeout=180s')
    for (const path of downloads ? [/\/kubelet$/m, /\/kube-proxy\/blobs\//] : [])
      assert.match(downloads!.served.join('\n'), path)
  } finally {
    downloads?.close()
  }
}

/** Adds and removes an agent. Removal must respect the disruption budget, move a volume of local-path, and keep the data of a mounted one. */
export async function scale(cluster: Cluster): Promise<void> {
  const { servers, agents } = cluster
  await joinByDownloads(cluster)
  await cluster.refuses(
    ['not-removed', 'agent-2', 'canary'],
    'scale',
    'pool=agent',
    `replicas=${agents.length}`,
    'cluster_drain_timeout=8',
  )
  assert.doesNotMatch(await cluster.kubectl('get node agent-2'), /SchedulingDisabled/)

  await cluster.kubectl(`uncordon ${agents.join(' ')}`)
  const volume = '"/var/lib/kubelet/plugins/a volume"'
  await cluster.sh(
    'agent-2',
    `mkdir -p /srv/volume ${volume} && echo kept >/srv/volume/data && mount --bind /srv/volume ${volume}`,
  )
  await createLedger(cluster, 'agent-2')
  await whileWriting(cluster, 'remove-node', () => cluster.play('remove-node', 'node=agent-2'))
  await cluster.kubectl(`delete service/ledger statefulset/ledger pvc/${claim} pv/pvc-${claim} --wait=false`)
  cluster.setGroups(servers, agents)
  assert.equal(await cluster.sh('agent-2', 'cat /srv/volume/data'), 'kept')
  assert.equal(await cluster.sh('agent-2', leftovers(cluster)), '')
}

/** Returns a script that lists the cluster's leftovers on a host. */
export const leftovers = ({
  vars,
}: Cluster): string => `ls -d /etc/kubernetes /var/lib/etcd /var/lib/kubelet /var/lib/cni /var/log/pods \\
  /opt/cni /etc/cni/net.d/* /usr/local/bin/kube* /usr/bin/kube* /etc/systemd/system/kubelet* 2>/dev/null
find /etc /opt /run /var/lib -xdev -name '*tsplay-*' ! -name tsplay-lab ! -path '/var/lib/containerd/*' ! -path '/run/systemd/*'
systemctl list-units --state=active --no-legend 'kube*' 'tsplay*'
ip -o address | grep -F ' ${vars.api_vip}/'
ip -o link | grep -E 'cni0|veth'
ip route | grep -F 10.244.
iptables-save | grep -E 'KUBE-|CNI-|tsplay-pods|dport.*10250'
ctr --namespace k8s.io containers list --quiet
ctr --namespace k8s.io images list --quiet
ps -eo comm= | grep -E '^(etcd|kube|coredns|httpd|haproxy|keepalived|containerd-shim)'
exit 0`

export async function reset(cluster: Cluster): Promise<void> {
  await cluster.refuses('unsafe-reset', 'reset', cluster.confirmation, `--limit=${cluster.agents[0]}`)
  await cluster.refuses('other-distribution', 'reset', cluster.confirmation, 'distribution=k3s')
  await cluster.play('reset', cluster.confirmation)
  await eventually(async () => assert.equal((await cluster.onAll(leftovers(cluster))).join(''), ''))
  assert.equal(await cluster.sh(cluster.servers[0]!, 'find /var/backups -name by-default'), '')
  await cluster.changesNothing('reset', cluster.confirmation)
}

import assert from 'node:assert/strict'
import { type Cluster, isKubeadm } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'

/** After a reboot of the only server, the kubelet's first starts of a pod fail, and it backs off. */
const maxRestartBackoff = 300_000

/** Asserts that CoreDNS has this number of Ready pods, each on another node, and that a pod resolves a name. */
async function expectReplicas(cluster: Cluster, count: number): Promise<void> {
  await eventually(async () => {
    const pods = await cluster.kubectl(
      'get pods -n kube-system -l k8s-app=kube-dns --no-headers -o custom-columns=:.status.containerStatuses[0].ready,:.spec.nodeName',
    )
    const lines = pods.split('\n')
    assert.equal(lines.length, count, pods)
    assert.equal(new Set(lines.filter((line) => line.startsWith('true'))).size, count, pods)
    await cluster.kubectl('exec deployment/canary -- nslookup kubernetes.default.svc.cluster.local')
  }, maxRestartBackoff)
}

/** Checks that CoreDNS follows an agent that joins. Needs one server and one agent. */
export async function dns(cluster: Cluster): Promise<void> {
  cluster.set({ cluster_dns_nodes_per_replica: 1 })
  await cluster.play('cluster')
  await expectReplicas(cluster, 2)
  cluster.setAgents(['agent-1', 'agent-2'])
  await cluster.play('scale')
  await expectReplicas(cluster, 3)
  await cluster.changesNothing('cluster')
}

/** Checks that the three replicas of `dns` survive an upgrade before this step and a reboot, and that one leaves with its node. */
export async function dnsKept(cluster: Cluster): Promise<void> {
  await cluster.play('reboot', '--limit=server-1')
  await expectReplicas(cluster, 3)
  if (isKubeadm(cluster))
    assert.match(await cluster.kubectl('get deployment -n kube-system coredns -o yaml'), /DoNotSchedule/)
  await cluster.play('remove-node', 'node=agent-2')
  cluster.setAgents(['agent-1'])
  await expectReplicas(cluster, 2)
}

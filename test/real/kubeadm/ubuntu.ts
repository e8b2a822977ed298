import assert from 'node:assert/strict'
import * as likenesses from '../../lab/traits/likenesses.js'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { busybox } from '../shared/canaries.js'
import { create } from './daily.js'

/** Creates a cluster on Debian hosts that imitate Ubuntu: 22.04 on the server, and 24.04 on the agent. */
export async function ubuntu(cluster: Cluster): Promise<void> {
  const [server, agent] = cluster.hosts as [string, string]
  await Promise.all([
    cluster.sh(server, likenesses.ubuntu('22.04')),
    cluster.sh(agent, likenesses.ubuntu('24.04')),
  ])
  // Make the server schedulable, so that the pods of verify.yaml also exercise its old CNI plugins.
  cluster.set({ kubeadm_schedulable: true, kubeadm_timeout: undefined, cluster_timeout_factor: 2 })
  await create(cluster)
  assert.match(await cluster.sh(server, 'dpkg-query -W containernetworking-plugins'), /\s0\.9\./)
  for (const config of await cluster.onAll('cat /var/lib/kubelet/config.yaml'))
    assert.match(config, /resolvConf: \/run\/systemd\/resolve\/resolv\.conf/)
}

/** Asserts that a new pod on the node gets a name server that is not on its own loopback. */
async function expectNameServer(cluster: Cluster, nodeName: string): Promise<void> {
  const spec = JSON.stringify({ spec: { nodeName, dnsPolicy: 'Default' } })
  await cluster.kubectl(
    `run resolver --image=${await busybox(cluster)} --restart=Never --overrides='${spec}' --command -- cat /etc/resolv.conf`,
  )
  await eventually(async () => assert.match(await cluster.kubectl('logs resolver'), /^nameserver (?!127\.)/m))
  await cluster.kubectl('delete pod resolver')
}

/** agent-2 has joined without systemd-resolved. agent-1 loses that service, and a run repairs it. */
export async function resolvers(cluster: Cluster): Promise<void> {
  await cluster.sh(
    'agent-1',
    `cp --remove-destination /run/systemd/resolve/resolv.conf /etc/resolv.conf
    systemctl disable --now systemd-resolved && systemctl mask systemd-resolved && rm -r /run/systemd/resolve`,
  )
  const pids = () => cluster.onAll('systemctl show -P MainPID kubelet', ['server-1', 'agent-2'])
  const before = await pids()
  await cluster.play('cluster')
  assert.deepEqual(await pids(), before)
  for (const host of cluster.hosts) await expectNameServer(cluster, host)
  await cluster.changesNothing('cluster')
}

import assert from 'node:assert/strict'
import * as likenesses from '../../lab/traits/likenesses.js'
import type { Cluster } from '../driver/cluster.js'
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

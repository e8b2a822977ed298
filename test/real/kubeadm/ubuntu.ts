import assert from 'node:assert/strict'
import * as likenesses from '../../lab/traits/likenesses.js'
import type { Cluster } from './cluster.js'
import { create } from './daily.js'

/** Creates a cluster on likenesses: the server resembles Ubuntu 22.04, and the agent Ubuntu 24.04. */
export async function ubuntu(cluster: Cluster): Promise<void> {
  const [server, agent] = cluster.hosts as [string, string]
  await Promise.all([
    cluster.sh(server, likenesses.ubuntu('22.04')),
    cluster.sh(agent, likenesses.ubuntu('24.04')),
  ])
  // The pods of verify.yaml then also use the old CNI plugins of the server.
  cluster.set({ kubeadm_schedulable: true, kubeadm_timeout: undefined, cluster_timeout_factor: 2 })
  await create(cluster)
  assert.match(await cluster.sh(server, 'dpkg-query -W containernetworking-plugins'), /\s0\.9\./)
  for (const config of await cluster.onAll('cat /var/lib/kubelet/config.yaml'))
    assert.match(config, /resolvConf: \/run\/systemd\/resolve\/resolv\.conf/)
}

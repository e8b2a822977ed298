import assert from 'node:assert/strict'
import { kubeadmReleases } from '../../lab/kubeadm/releases.js'
import type { Cluster } from '../driver/cluster.js'
import { listing } from './daily.js'
import { podNetwork } from './plain.js'
import { importImages, installContainerd, makeRepository, serve } from './repository.js'

/** Returns the settings of the running kubelets and the control plane, excluding versions. */
async function effectiveSettings(cluster: Cluster): Promise<string[]> {
  const kubelets = `for node in $(${cluster.kubectlCommand} get nodes -o name); do
    ${cluster.kubectlCommand} get --raw /api/v1/nodes/\${node#*/}/proxy/configz | grep -oE '"(maxPods|podPidsLimit|failSwapOn)":[^,]*'; echo $node
  done`
  const manifests =
    "cd /etc/kubernetes/manifests && grep -E 'cpu: 90m|--(bind-address|data-dir|leader-elect-|audit)' *.yaml | sort"
  return [
    await cluster.sh(cluster.servers[0]!, kubelets),
    await cluster.kubectl("get namespace/kube-system secret/canary -o 'jsonpath={..uid}'"),
    ...(await cluster.onAll(manifests, cluster.servers)),
    ...(await cluster.onAll('cat /etc/containerd/config.toml /etc/cni/net.d/*')),
  ]
}

/** Runs a playbook while serving a package repository for the inventory's release. */
async function playWithPackages(cluster: Cluster, playbook: string): Promise<void> {
  const { url, close } = await serve(cluster, await makeRepository(cluster))
  try {
    cluster.set({ kubeadm_package_repository: url })
    await cluster.play(playbook)
  } finally {
    close()
  }
}

/** Checks that an incomplete inventory is rejected, and that the inventory from `init --from` restarts only the kubelets. */
export async function adopt(cluster: Cluster): Promise<void> {
  const processes = "pgrep -x 'containerd|etcd|kube-apiserver|kube-controller|kube-proxy|httpd'"
  const observed = async () => [await effectiveSettings(cluster), await cluster.onAll(processes)]
  const [before, files] = [await observed(), await cluster.onAll(listing)]
  await cluster.refuses(['settings-loss', 'dataDir: /srv/etcd', 'kubeadm_hostname: own-agent-1'], 'cluster')
  await cluster.regenerateInventory()
  await cluster.play('cluster', '--check')
  await cluster.play('backup')
  assert.deepEqual(await cluster.onAll(listing), files)

  await cluster.play('cluster')
  assert.deepEqual(await observed(), before)
  await cluster.changesNothing('cluster')
}

/** Joins an agent to the adopted cluster. */
export async function grow(cluster: Cluster): Promise<void> {
  await installContainerd(cluster, 'agent-2')
  await cluster.sh('agent-2', podNetwork(cluster, 'agent-2'))
  await importImages(cluster, 'agent-2')
  cluster.addAgent('agent-2')
  await playWithPackages(cluster, 'scale')
  assert.equal(await cluster.kubectl("get node agent-2 -o 'jsonpath={.status.capacity.pods}'"), '77')
}

/** Checks that upgrading a cluster installed from packages changes only the release, and the pause image of the node that tsplay has joined. */
export async function upgradePackages(cluster: Cluster): Promise<void> {
  const [, release] = kubeadmReleases
  const before = await effectiveSettings(cluster)
  cluster.set({ kubeadm_version: release })
  for (const host of cluster.hosts) await importImages(cluster, host)
  await playWithPackages(cluster, 'upgrade')
  const joinedRuntime = before.at(-1)!.replace('pause:3.10"', 'pause:3.10.1"')
  assert.deepEqual(await effectiveSettings(cluster), before.with(-1, joinedRuntime))
  assert.deepEqual(new Set(await cluster.onAll('kubelet --version')), new Set([`Kubernetes ${release}`]))
}

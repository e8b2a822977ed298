import { commandText } from 'tsplay/kit'
import { minorOf, type Release } from '../cluster/releases.js'
import { removedFlags } from '../cluster/removed-flags.js'
import type { Settings } from '../cluster/types.js'
import { argumentList } from './documents.js'

export type ClusterConfig = Settings & {
  readonly etcd?: { readonly local?: Settings }
  readonly controllerManager?: Settings
}

const namesOf = (flags: unknown): string[] => argumentList(flags).map(({ name }) => name)

/** Returns a problem for each setting that would keep a component of this release from starting. */
export function obsoleteSettings(release: Release, cluster: ClusterConfig, kubeletArgs: Settings): string[] {
  const etcd = cluster.etcd?.local ?? {}
  const tag = String(etcd.imageTag ?? '')
  const hasEtcd37 = tag === '' ? minorOf(release) >= 37 : /^v?3\.7\./.test(tag)
  const rejected = {
    kubeadm_kubelet_args: removedFlags('kubelet', release, namesOf(kubeletArgs)),
    'controllerManager.extraArgs': removedFlags(
      'kube-controller-manager',
      release,
      namesOf(cluster.controllerManager?.extraArgs),
    ),
    'etcd.local.extraArgs': namesOf(etcd.extraArgs).filter(
      (name) => hasEtcd37 && name.startsWith('experimental-'),
    ),
  }
  const advice = `Before an upgrade, apply that with ${commandText('cluster')} and the current version`
  const problems = Object.entries(rejected)
    .filter(([, flags]) => flags.length > 0)
    .map(
      ([setting, flags]) =>
        `${setting} has flags that no longer exist with ${release}: remove ${flags.join(', ')}. ${advice}`,
    )
  // From v1.36 on, kubeadm always passes flags that etcd 3.5 does not know.
  if (minorOf(release) >= 36 && /^v?3\.[0-5]\./.test(tag))
    problems.push(
      `kubeadm ${release} cannot start etcd ${tag}: remove etcd.local.imageTag from kubeadm_cluster_config. ${advice}`,
    )
  return problems
}

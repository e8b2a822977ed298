import type { Finding } from 'tsplay'
import { type Cluster, noEffect, refusal } from './cluster.js'
import { disabledBy } from './components.js'

const name = 'cluster_dns_nodes_per_replica'

/** Refuses to scale a CoreDNS that the cluster does not have. */
export function dnsFindings(cluster: Cluster): Finding[] {
  const { firstServer, settingOf, distribution } = cluster
  const setting = firstServer === undefined ? undefined : settingOf(firstServer, name)
  if (!setting || (setting.value ?? null) === null) return []
  if (Number(setting.value) < 1) return [refusal(setting, `'${name}' must be 1 or more`)]
  const read = (other: string) => settingOf(firstServer!, other)?.value
  const isDisabled =
    distribution === 'kubeadm'
      ? (read('kubeadm_cluster_config') as { dns?: { disabled?: boolean } } | undefined)?.dns?.disabled
      : disabledBy('coredns', cluster)
  // With `disable` in the settings of k3s, the cluster may have a CoreDNS of its own.
  const report =
    distribution === 'kubeadm' || [read('k3s_disable')].flat().includes('coredns') ? refusal : noEffect
  return isDisabled ? [report(setting, `'${name}' scales CoreDNS, which is disabled`, 'remove it')] : []
}

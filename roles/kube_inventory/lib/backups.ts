import type { Finding } from 'tsplay'
import { scheduleProblems } from 'tsplay/roles/kube_backup/lib/schedule.js'
import { type Cluster, noEffect, refusal } from './cluster.js'
import { settingsOfK3s } from './components.js'

function ownSettings(server: string, cluster: Cluster) {
  const read = (name: string): unknown => cluster.settingOf(server, name)?.value
  if (cluster.distribution !== 'kubeadm')
    return { 'datastore-endpoint': read('k3s_datastore_endpoint'), ...settingsOfK3s(server, cluster) }
  return {
    'datastore-endpoint': Object(read('kubeadm_cluster_config')).etcd?.external,
    kubeadm_backup_schedule: read('kubeadm_backup_schedule'),
    kubeadm_backup_retention: read('kubeadm_backup_retention'),
  }
}

/** Reports a wrong schedule of backups, and its conflicts. The run checks values that need facts. */
export function backupFindings(cluster: Cluster): Finding[] {
  const report = cluster.appliesAll ? refusal : noEffect
  const findings = [...cluster.servers].flatMap((server) => {
    const interval = cluster.settingOf(server, 'cluster_backup_interval')
    const retention = cluster.settingOf(server, 'cluster_backup_retention')
    if (interval ? interval.value === undefined : !retention) return []
    return scheduleProblems(interval?.value, retention?.value, ownSettings(server, cluster)).map(
      ({ cause, place, remedies }) =>
        report(cluster.settingOf(server, place!.setting)!, cause, remedies?.[0]?.text.toLowerCase()),
    )
  })
  return [...new Map(findings.map((finding) => [finding.message, finding])).values()]
}

import type { Finding } from 'tsplay'
import { type Problem, wrongSetting } from 'tsplay/kit'
import { commandWithEtcd, credentialProblems, timeoutProblems } from '../backup/command.js'
import { isOff } from '../backup/interval.js'
import { scheduleProblems } from '../backup/schedule.js'
import { snapshotSettingProblems } from '../backup/snapshot-settings.js'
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

function intervalProblems(server: string, cluster: Cluster): Problem[] {
  const interval = cluster.settingOf(server, 'cluster_backup_interval')
  const retention = cluster.settingOf(server, 'cluster_backup_retention')
  if (interval ? interval.value === undefined : !retention) return []
  return scheduleProblems(interval?.value, retention?.value, ownSettings(server, cluster))
}

function commandProblems(server: string, cluster: Cluster): Problem[] {
  const { settingOf, distribution, servers } = cluster
  const read = (name: string): unknown => settingOf(server, name)?.value
  const isSet = (name: string): boolean =>
    settingOf(server, name) !== undefined && read(name) !== null && read(name) !== ''
  if (!isSet('cluster_backup_command')) return []
  if (distribution === 'k3s' && servers.size > 1) return [commandWithEtcd()]
  const isExternal = ownSettings(server, cluster)['datastore-endpoint'] && !isSet('kubeadm_backup_schedule')
  if (isExternal || isOff(read('cluster_backup_interval')))
    return [
      wrongSetting(
        'cluster_backup_command',
        `'cluster_backup_command' never runs, because ${isExternal ? 'the database is external' : 'cluster_backup_interval is off'}`,
        'Remove the command',
      ),
    ]
  return [
    ...credentialProblems(read('cluster_backup_credentials')),
    ...timeoutProblems(read('cluster_backup_command_timeout')),
  ]
}

/** Only the servers tell SQLite from embedded etcd, so the run checks those. */
function snapshotProblems(server: string, cluster: Cluster): Problem[] {
  const settings = ownSettings(server, cluster)
  const isKnown = settings['datastore-endpoint'] && cluster.settingOf(server, 'server_config_yaml')
  return isKnown ? snapshotSettingProblems(settings, 'external') : []
}

/** Reports a wrong schedule of backups, and its conflicts. The run checks values that need facts. */
export function backupFindings(cluster: Cluster): Finding[] {
  const report = cluster.appliesAll ? refusal : noEffect
  const findings = [...cluster.servers].flatMap((server) =>
    [
      ...intervalProblems(server, cluster),
      ...commandProblems(server, cluster),
      ...snapshotProblems(server, cluster),
    ].map(({ cause, place, remedies }) =>
      report(cluster.settingOf(server, place!.setting)!, cause, remedies?.[0]?.text.toLowerCase()),
    ),
  )
  return [...new Map(findings.map((finding) => [finding.message, finding])).values()]
}

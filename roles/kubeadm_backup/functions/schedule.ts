import { pure } from 'tsplay'
import { commandText } from 'tsplay/kit'
import { manifestHead } from 'tsplay/roles/lib/backup/manifest-head.js'
import { type Timer, timerUnits } from 'tsplay/roles/lib/backup/timer.js'
import { alignColumns } from 'tsplay/roles/lib/cluster/table.js'
import type { Hosts, HostVars, TaskResult } from 'tsplay/roles/lib/cluster/types.js'

/** Returns the units of the timer, and the start of each manifest. scheduled.sh adds the fields that may change. */
export const kubeadmTimerFiles = pure(
  (timer: Timer, { cluster, server, addresses }: { cluster: string; server: string; addresses: Hosts }) => {
    const head = manifestHead({ distribution: 'kubeadm', cluster, server }, addresses)
    return [
      { dest: '/etc/kubernetes/tsplay/backup/manifest-head', content: head },
      ...timerUnits('/etc/kubernetes/tsplay/backup/scheduled.sh', timer),
    ]
  },
)

type Lists = HostVars<{ kubeadm_backup_list?: TaskResult }>

const backupsOf = (servers: Hosts, hostvars: Lists) =>
  servers
    .flatMap((host) =>
      (hostvars[host]!.kubeadm_backup_list?.stdout_lines ?? []).map((name) => ({ host, name })),
    )
    .sort((a, b) => b.name.localeCompare(a.name))

/** Returns the scheduled backups, newest first, as data and as a table. */
export const kubeadmBackupList = pure((servers: Hosts, hostvars: Lists) => {
  const snapshots = backupsOf(servers, hostvars).map((each) => ({
    ...each,
    time: each.name.replace(/T(..)(..)/, 'T$1:$2:'),
  }))
  const rows = snapshots.map(({ time, host, name }) => [time, host, name])
  const none = 'The servers have no snapshots yet.'
  return { snapshots, lines: rows.length > 0 ? alignColumns([['TIME', 'ON', 'NAME'], ...rows]) : [none] }
})

/** Finds a scheduled backup by its name, or the newest one for `latest`. */
export const kubeadmScheduledBackup = pure((wanted: string, servers: Hosts, hostvars: Lists) => {
  const all = backupsOf(servers, hostvars)
  const found = all.find(({ name }) => wanted === 'latest' || name === wanted)
  if (found) return { ...found, problem: null }
  const names = [...new Set(all.map(({ name }) => name))].join(', ')
  const problem = names
    ? `no server has the backup ${wanted}. They have ${names}`
    : `no server has a scheduled backup in kubeadm_backup_host_dir: ${commandText('backups')} lists those on your machine`
  return { host: null, name: null, problem }
})

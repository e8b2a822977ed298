import { pure } from 'tsplay'
import type { Hosts, HostVars, Text } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { Results } from 'tsplay/roles/kube_distribution/interface.js'
import { parseInterval } from '../lib/interval.js'
import { scheduleProblems } from '../lib/schedule.js'
import { timerUnits } from '../lib/timer.js'

export const kubeScheduleProblems = pure(scheduleProblems)

export const kubeTimerUnits = pure(timerUnits)

/** Returns the calendar event of systemd for `cluster_backup_interval`, or null. */
export const kubeBackupCalendar = pure((interval: unknown): Text => parseInterval(interval)?.calendar ?? null)

/** Returns the age of the newest scheduled backup in seconds, and the servers' problems with their schedules. */
export const kubeScheduledBackups = pure(
  (servers: Hosts, hostvars: HostVars<Partial<Pick<Results, 'kube_status_backups'>>>) => {
    const states = servers.map((host) => ({ host, ...hostvars[host]!.kube_status_backups }))
    const ages = states.flatMap(({ age }) => age ?? [])
    return {
      age: ages.length > 0 ? Math.min(...ages) : null,
      problems: states.flatMap(({ host, problem }) => (problem ? `${host}: ${problem}` : [])),
    }
  },
)

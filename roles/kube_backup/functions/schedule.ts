import { pure } from 'tsplay'
import type { Results } from 'tsplay/roles/kube_cluster/interface.js'
import { scheduleOf, scheduleProblems } from 'tsplay/roles/lib/backup/schedule.js'
import { timerUnits } from 'tsplay/roles/lib/backup/timer.js'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'

export const kubeScheduleProblems = pure(scheduleProblems)

export const kubeTimerUnits = pure(timerUnits)

export const kubeBackupSchedule = pure(scheduleOf)

/** Returns the age of the newest scheduled backup in seconds, and the servers' problems and warnings about their schedules. */
export const kubeScheduledBackups = pure(
  (servers: Hosts, hostvars: HostVars<Partial<Pick<Results, 'kube_status_backups'>>>) => {
    const states = servers.map((host) => ({ host, ...hostvars[host]!.kube_status_backups }))
    const ages = states.flatMap(({ age }) => age ?? [])
    return {
      age: ages.length > 0 ? Math.min(...ages) : null,
      problems: states.flatMap(({ host, problem }) => (problem ? `${host}: ${problem}` : [])),
      warnings: states.flatMap(({ host, warning }) => (warning ? `${host}: ${warning}` : [])),
    }
  },
)

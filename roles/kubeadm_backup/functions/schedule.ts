import { pure } from 'tsplay'
import { commandText } from 'tsplay/kit'
import type { Hosts, HostVars, TaskResult, Text } from 'tsplay/roles/kube_cluster/lib/types.js'
import { unitWord } from 'tsplay/roles/kubeadm_cluster/lib/documents.js'
import type { HostFacts } from 'tsplay/roles/kubeadm_cluster/lib/types.js'

/** Returns the servers that should have the timer, or still have it. */
export const kubeadmTimerHosts = pure(
  (
    servers: Hosts,
    hostvars: HostVars<{ kubeadm_backup_schedule?: Text; facts: Partial<HostFacts> }>,
  ): Hosts =>
    servers.filter((host) => {
      const server = hostvars[host]!
      const hasTimer = 'facts' in server && server.facts.kubeadm?.state.backup_timer !== undefined
      return hasTimer || (server.kubeadm_backup_schedule ?? null) !== null
    }),
)

/** Returns the units of the timer, and the start of each manifest. scheduled.sh adds the fields that may change. */
export const kubeadmTimerFiles = pure(
  (
    timer: { schedule: string; argv: readonly unknown[]; timeout: number },
    { cluster, server, addresses }: { cluster: string; server: string; addresses: Hosts },
  ) => {
    const words = ['/bin/sh', '/etc/kubernetes/tsplay/backup/scheduled.sh', ...timer.argv.map(String)]
    const units = {
      service: [
        '[Service]',
        'Type=oneshot',
        `ExecStart=${words.map(unitWord).join(' ')}`,
        `TimeoutStartSec=${timer.timeout}`,
      ],
      timer: [
        '[Timer]',
        `OnCalendar=${timer.schedule}`,
        'AccuracySec=1s',
        '[Install]',
        'WantedBy=timers.target',
      ],
    }
    const head = { format: 1, distribution: 'kubeadm', cluster, server, origin: { inventory: '', addresses } }
    return [
      { dest: '/etc/kubernetes/tsplay/backup/manifest-head', content: JSON.stringify(head).slice(1, -2) },
      ...Object.entries(units).map(([kind, lines]) => ({
        dest: `/etc/systemd/system/tsplay-backup.${kind}`,
        content: ['[Unit]', 'Description=Backup of the Kubernetes cluster', ...lines, ''].join('\n'),
      })),
    ]
  },
)

/** Finds a scheduled backup by its name, or the newest one for `latest`. */
export const kubeadmScheduledBackup = pure(
  (wanted: string, servers: Hosts, hostvars: HostVars<{ kubeadm_backup_list?: TaskResult }>) => {
    const all = servers
      .flatMap((host) =>
        (hostvars[host]!.kubeadm_backup_list?.stdout_lines ?? []).map((name) => ({ host, name })),
      )
      .sort((a, b) => b.name.localeCompare(a.name))
    const found = all.find(({ name }) => wanted === 'latest' || name === wanted)
    if (found) return { ...found, problem: null }
    const names = [...new Set(all.map(({ name }) => name))].join(', ')
    const problem = names
      ? `no server has the backup ${wanted}. They have ${names}`
      : `no server has a scheduled backup in kubeadm_backup_host_dir: ${commandText('backups')} lists those on your machine`
    return { host: null, name: null, problem }
  },
)

import type { BackupCommand } from 'tsplay/roles/lib/backup/command.js'
import type { ServerBackup } from 'tsplay/roles/lib/backup/wipe.js'
import type { Identity } from 'tsplay/roles/lib/cluster/identity.js'

export interface Params {
  kube_timer_command: BackupCommand | null
  kube_backup: { staging_dir: string; name: string; identity: Identity | null }
  /** The units of the timer, and other files that it needs. */
  kube_timer_files: readonly { dest: string; content: string }[]
  /** The directory with the scripts of the timer. */
  kube_timer_scripts: string
}

export interface Results {
  /** The backups on a host that is about to be wiped. An agent has none. */
  kube_server_backups: { backups?: readonly ServerBackup[] }
}

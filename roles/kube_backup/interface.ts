import type { Identity } from 'tsplay/roles/kube_cluster/lib/identity.js'
import type { BackupCommand } from './lib/command.js'

export interface Params {
  kube_timer_command: BackupCommand | null
  kube_backup: { staging_dir: string; name: string; identity: Identity | null }
  /** The units of the timer, and other files that it needs. */
  kube_timer_files: readonly { dest: string; content: string }[]
  /** The directory with the scripts of the timer. */
  kube_timer_scripts: string
}

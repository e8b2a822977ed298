import type { BackupCommand } from 'tsplay/roles/lib/backup/command.js'
import type { ServerBackup } from 'tsplay/roles/lib/backup/wipe.js'
import type { Identity } from 'tsplay/roles/lib/cluster/identity.js'

export interface Params {
  /** Whether the playbook adds the volumes to the backup, and deletes the old backups only then. Default: false. */
  kube_adds_volumes?: boolean
  kube_timer_command: BackupCommand | null
  kube_backup: { staging_dir: string; name: string; identity: Identity | null }
  /** The units of the timer, and other files that it needs. */
  kube_timer_files: readonly { dest: string; content: string }[]
  /** The directory with the scripts of the timer. */
  kube_timer_scripts: string
}

export interface Results {
  /** What a restore has found before its first change. */
  kube_found_volumes: {
    missing: readonly { action: 'apply'; name: string; note: string }[]
    held: readonly string[]
  }
  /** The agents that a restore joins. */
  kube_empty_agents: readonly string[]
  kube_new_backup: { directory: string; name: string; identity: Identity | null }
  kube_saved_volumes: {
    lines?: readonly string[]
    failures?: readonly string[]
    /** The PVCs that the backup lacks, by the host that does not answer. */
    silent?: Readonly<Record<string, readonly string[]>>
    claims?: readonly string[]
  }
  /** The backups on a host that is about to be wiped. An agent has none. */
  kube_server_backups: { backups?: readonly ServerBackup[] }
}

export interface Inputs {
  /** The paths that a restore has reserved, for its pass `volumes`. */
  kube_held_paths: readonly string[]
}

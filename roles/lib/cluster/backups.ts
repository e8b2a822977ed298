/** The backups of a cluster on the controller. */
export interface BackupFolder {
  /** The names of the backup directories. */
  readonly names: readonly string[]
  /** The backup that was just created. It is always kept, even if the server's clock is behind. */
  readonly newest: string
  /** The number of backups to keep; 0 keeps all. */
  readonly keep: number
}

/** Whether a directory has a name that `backup.yaml` gives. */
export const isBackupName = (name: string): boolean => /^\d{4}-\d\d-\d\dT\d{6}Z(-\d+)?$/.test(name)

/** Returns the backups to delete. Renamed ones stay. */
export function expiredBackups({ names, newest, keep }: BackupFolder): string[] {
  if (keep === 0) return []
  return names
    .filter((name) => isBackupName(name) && name !== newest)
    .sort((a, b) => b.localeCompare(a, 'en', { numeric: true }))
    .slice(keep - 1)
}

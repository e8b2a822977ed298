/** The backups of a cluster on the controller. */
export interface BackupFolder {
  /** The names of the backup directories. */
  readonly names: readonly string[]
  /** The backup that was just created. It is always kept, even if the server's clock is behind. */
  readonly newest: string
  /** The number of backups to keep; 0 keeps all. */
  readonly keep: number
}

/** Returns the backups to delete. Only directories with the timestamp names of `backup.yaml` are considered. */
export function expiredBackups({ names, newest, keep }: BackupFolder): string[] {
  if (keep === 0) return []
  return names
    .filter((name) => /^\d{4}-\d\d-\d\dT\d{6}Z(-\d+)?$/.test(name) && name !== newest)
    .sort()
    .reverse()
    .slice(keep - 1)
}

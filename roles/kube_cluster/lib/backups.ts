/** The backups of a cluster on the controller. */
export interface BackupFolder {
  /** The names of the directories in it. */
  readonly names: readonly string[]
  /** The one that was just made: it stays, even if the clock of its server is behind. */
  readonly newest: string
  /** How many stay; 0 is all. */
  readonly keep: number
}

/** The backups to delete. Only directories that `backup.yaml` has named by their time are ever deleted. */
export function expiredBackups({ names, newest, keep }: BackupFolder): string[] {
  if (keep === 0) return []
  return names
    .filter((name) => /^\d{4}-\d\d-\d\dT\d{6}Z(-\d+)?$/.test(name) && name !== newest)
    .sort()
    .reverse()
    .slice(keep - 1)
}

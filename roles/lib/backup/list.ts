import { join, relative } from 'node:path'
import { existsSync, readdirSync, readFileSync, statSync, sumBy } from 'tsplay/kit'
import { alignColumns } from '../cluster/table.js'

export interface Backup {
  readonly path: string
  readonly time: string
  readonly version: string | null
  readonly bytes: number
}

/** Returns undefined if the directory has no readable manifest. */
export function backupAt(path: string): Backup | undefined {
  try {
    const { time, version = null } = JSON.parse(readFileSync(join(path, 'manifest.json'), 'utf8'))
    const bytes = sumBy(readdirSync(path), (name) => statSync(join(path, name)).size)
    return { path, time: String(time ?? '-'), version, bytes }
  } catch {
    return undefined
  }
}

/** Lists the complete backups, the newest first. One that is still being copied has a hidden name. */
export const backupsIn = (directory: string): Backup[] =>
  (existsSync(directory) ? readdirSync(directory) : [])
    .filter((name) => !name.startsWith('.'))
    .flatMap((name) => backupAt(join(directory, name)) ?? [])
    .sort((a, b) => b.time.localeCompare(a.time) || b.path.localeCompare(a.path))

export const shortPath = (path: string): string =>
  relative('.', path).startsWith('..') ? path : relative('.', path) || '.'

export const backupTable = (backups: readonly Backup[]): string[] =>
  alignColumns([
    ['BACKUP', 'TIME (UTC)', 'VERSION', 'SIZE'],
    ...backups.map(({ path, time, version, bytes }) => [
      shortPath(path),
      time.slice(0, 16).replace('T', ' '),
      version ?? '-',
      `${Math.ceil(bytes / 1_048_576)} MiB`,
    ]),
  ])

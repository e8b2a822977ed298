import { join, relative } from 'node:path'
import { existsSync, readdirSync, readFileSync, statSync, sumBy } from 'tsplay/kit'
import { alignColumns, shortened } from '../cluster/table.js'
import { savedVolumes } from './volumes/catalog.js'

export interface Backup {
  readonly path: string
  readonly time: string
  readonly version: string | null
  readonly bytes: number
  /** The PVCs whose data it has, and those of local-path whose data it lacks. Set if its cluster had any. */
  readonly volumes?: { readonly saved: readonly string[]; readonly lacking: readonly string[] }
}

/** Returns undefined if the directory has no readable manifest. */
export function backupAt(path: string): Backup | undefined {
  try {
    const { time, version = null } = JSON.parse(readFileSync(join(path, 'manifest.json'), 'utf8'))
    const all = savedVolumes(path) ?? []
    const bytes =
      sumBy(readdirSync(path), (name) => statSync(join(path, name)).size) +
      sumBy(all, ({ copy }) => copy?.bytes ?? 0)
    const claims = (isSaved: boolean) =>
      all.flatMap(({ claim, copy }) => (Boolean(copy) === isSaved ? claim : []))
    return {
      path,
      time: String(time ?? '-'),
      version,
      bytes,
      ...(all.length > 0 && { volumes: { saved: claims(true), lacking: claims(false) } }),
    }
  } catch {
    return undefined
  }
}

/** A backup whose datastore is still being copied has a hidden name. */
export const backupNames = (directory: string): string[] =>
  (existsSync(directory) ? readdirSync(directory) : []).filter((name) => !name.startsWith('.'))

/** Lists the backups, the newest first. */
export const backupsIn = (directory: string): Backup[] =>
  backupNames(directory)
    .flatMap((name) => backupAt(join(directory, name)) ?? [])
    .sort((a, b) => b.time.localeCompare(a.time) || b.path.localeCompare(a.path))

export const shortPath = (path: string): string =>
  relative('.', path).startsWith('..') ? path : relative('.', path) || '.'

function volumesCell({ saved = [], lacking = [] }: Partial<NonNullable<Backup['volumes']>> = {}): string {
  const names = (claims: readonly string[]): string => shortened(claims, 3).join(', ')
  return (names(saved) || 'none') + (lacking.length > 0 ? `; lacks ${names(lacking)}` : '')
}

export function backupTable(backups: readonly Backup[]): string[] {
  const hasVolumes = backups.some(({ volumes }) => volumes)
  return alignColumns([
    ['BACKUP', 'TIME (UTC)', 'VERSION', 'SIZE', ...(hasVolumes ? ['VOLUMES'] : [])],
    ...backups.map(({ path, time, version, bytes, volumes }) => [
      shortPath(path),
      time.slice(0, 16).replace('T', ' '),
      version ?? '-',
      `${Math.ceil(bytes / 1_048_576)} MiB`,
      ...(hasVolumes ? [volumesCell(volumes)] : []),
    ]),
  ])
}

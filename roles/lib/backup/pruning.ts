import { expiredBackups, isBackupName } from '../cluster/backups.js'
import type { Identity } from '../cluster/identity.js'
import { isSame } from './origin.js'
import { lastCopies } from './volumes/catalog.js'

const dayMs = 86_400_000

/** The name of a backup while it is copied. It has the CA, because other clusters may share the directory. */
export const stagingName = (name: string, identity: Identity | null): string =>
  `.${name}.${identity?.ca.slice(0, 12) ?? 'unknown'}.part`

/** Whether a directory is left from an interrupted backup: of this cluster, or of an earlier tsplay and more than a day old. */
function isLeftover(name: string, identity: Identity | null, now: number): boolean {
  const [, date, hours, minutes, ca] =
    /^\.(\d{4}-\d\d-\d\d)T(\d\d)(\d\d)\d\dZ(?:\.([0-9a-f]{12}))?\.part$/.exec(name) ?? []
  if (ca !== undefined) return identity?.ca.startsWith(ca) === true
  return now - Date.parse(`${date}T${hours}:${minutes}Z`) > dayMs
}

/**
 * Returns the directories to delete, the backups that stay because they are not known to be of this cluster, and those that stay
 * for the last copies of volumes.
 */
export function planPruning(input: {
  readonly directories: readonly {
    readonly name: string
    readonly identity: Identity | null
    readonly volumes?: Parameters<typeof lastCopies>[0][number]['volumes'] | null
  }[]
  readonly newest: string
  readonly identity: Identity | null
  readonly keep: number
  readonly now: number
  /** The PVCs that exist. Default: all. */
  readonly claims?: readonly string[] | undefined
}): { expired: string[]; foreign: string[]; needed: [name: string, claims: string[]][] } {
  const { directories, newest, identity, keep, now } = input
  const all = directories.map(({ name }) => name)
  const own = directories.filter((each) => isSame(each.identity, identity))
  const names = own.map(({ name }) => name)
  const old = expiredBackups({ names, newest, keep })
  const newestFirst = own
    .filter(({ name }) => isBackupName(name))
    .sort(
      (a, b) =>
        Number(b.name === newest) - Number(a.name === newest) ||
        b.name.localeCompare(a.name, 'en', { numeric: true }),
    )
  const last = lastCopies(
    newestFirst.map(({ name, volumes = [] }) => ({ name, volumes: volumes ?? undefined })),
    input.claims,
  )
  return {
    needed: [...last].filter(([name]) => old.includes(name)),
    expired: [
      ...old.filter((name) => !last.has(name)),
      ...all.filter((name) => isLeftover(name, identity, now)),
    ],
    foreign: all.filter((name) => isBackupName(name) && name !== newest && !names.includes(name)),
  }
}

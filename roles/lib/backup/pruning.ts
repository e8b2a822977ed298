import { expiredBackups, isBackupName } from '../cluster/backups.js'
import type { Identity } from '../cluster/identity.js'
import { isSame } from './origin.js'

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

/** Returns the directories to delete, and the backups that stay because they are not known to be of this cluster. */
export function planPruning(input: {
  readonly directories: readonly { readonly name: string; readonly identity: Identity | null }[]
  readonly newest: string
  readonly identity: Identity | null
  readonly keep: number
  readonly now: number
}): { expired: string[]; foreign: string[] } {
  const { directories, newest, identity, keep, now } = input
  const all = directories.map(({ name }) => name)
  const names = directories.filter((each) => isSame(each.identity, identity)).map(({ name }) => name)
  return {
    expired: [
      ...expiredBackups({ names, newest, keep }),
      ...all.filter((name) => isLeftover(name, identity, now)),
    ],
    foreign: all.filter((name) => isBackupName(name) && name !== newest && !names.includes(name)),
  }
}

import { defaultKinds } from './postgresql-objects.js'

/** A privilege granted to a role. */
export interface Entry {
  readonly role: string
  readonly isPublic: boolean
  readonly name: string
  readonly mayGrant: boolean
}

/** An object with its privileges. */
export interface Target {
  readonly name: string
  readonly fresh: boolean
  readonly entries: readonly Entry[] | null
  readonly everything: readonly string[]
}

/** A role that receives or loses privileges. */
export interface Grantee {
  /** The role as written in SQL. */
  readonly sql: string
  readonly name: string
  readonly isPublic: boolean
}

export interface WantedPrivileges {
  readonly state: 'present' | 'absent'
  readonly privileges: readonly string[]
  readonly grantees: readonly Grantee[]
  /** Whether to set the grant option. Undefined leaves it unchanged. */
  readonly mayGrant: boolean | undefined
}

const matchesGrantee =
  ({ name, isPublic }: Grantee) =>
  (entry: Entry) =>
    entry.isPublic === isPublic && (isPublic || entry.role === name)

const expandPrivileges = (privileges: readonly string[], everything: readonly string[]) =>
  privileges.includes('ALL') ? everything : privileges

/**
 * Returns whether a GRANT or REVOKE would change an object. The first such statement on an object always does, because the
 * server then stores the privileges that were implicit before.
 */
export function changesTarget({ fresh, entries, everything }: Target, wanted: WantedPrivileges): boolean {
  if (fresh) return true
  const names = expandPrivileges(wanted.privileges, everything)
  return wanted.grantees.some((grantee) => {
    const granteeEntries = (entries ?? []).filter(matchesGrantee(grantee))
    const entryOf = (name: string) => granteeEntries.find((entry) => entry.name === name)
    if (wanted.state === 'absent') return names.some(entryOf)
    return names.some((name) => {
      const found = entryOf(name)
      return !found || (wanted.mayGrant !== undefined && found.mayGrant !== wanted.mayGrant)
    })
  })
}

export interface DefaultRow {
  readonly owner: string
  readonly letter: string
  readonly entries: readonly Entry[] | null
}

/** Returns whether the default privileges of `owner` differ from the wanted ones, which replace them. */
export function changesDefaults(
  rows: readonly DefaultRow[],
  owner: string,
  objects: readonly string[],
  wanted: WantedPrivileges,
): boolean {
  return objects.some((object) => {
    const [letter, all] = defaultKinds[object]!
    const entries = rows.find((row) => row.owner === owner && row.letter === letter)?.entries ?? []
    return wanted.grantees.some((grantee) => {
      const granteeEntries = entries.filter(matchesGrantee(grantee))
      if (wanted.state === 'absent')
        return granteeEntries.some(({ name }) => expandPrivileges(wanted.privileges, all).includes(name))
      // Older servers have no MAINTAIN.
      const names = expandPrivileges(wanted.privileges, all)
      const missing = names.filter((name) => !granteeEntries.some((entry) => entry.name === name))
      const lacksPrivileges = wanted.privileges.includes('ALL')
        ? missing.some((name) => name !== 'MAINTAIN')
        : missing.length > 0
      const mayGrant = wanted.mayGrant ?? false
      return (
        lacksPrivileges ||
        granteeEntries.some((entry) => !names.includes(entry.name) || entry.mayGrant !== mayGrant)
      )
    })
  })
}

import { ModuleFailure } from '../../kit/module.js'
import type { Row } from './define.js'
import { mysqlName } from './mysql.js'

/** Privileges keyed by object in the server's notation, such as `` `shop`.* ``. The grant option is listed as `GRANT`. */
export type Grants = ReadonlyMap<string, readonly string[]>

/** Maps alternative privilege names, mostly MariaDB's, to the canonical ones. */
const privilegeAliases: Readonly<Record<string, string>> = {
  'ALL PRIVILEGES': 'ALL',
  'GRANT OPTION': 'GRANT',
  'BINLOG MONITOR': 'REPLICATION CLIENT',
  'REPLICATION REPLICA': 'REPLICATION SLAVE',
  'REPLICA MONITOR': 'SLAVE MONITOR',
  'DELETE VERSIONING ROWS': 'DELETE HISTORY',
}

/** The privileges that MySQL 8 lists instead of ALL. */
const allOfMysql8 = (
  'SELECT,INSERT,UPDATE,DELETE,CREATE,DROP,RELOAD,SHUTDOWN,PROCESS,FILE,REFERENCES,INDEX,ALTER,SHOW DATABASES,SUPER,' +
  'CREATE TEMPORARY TABLES,LOCK TABLES,EXECUTE,REPLICATION SLAVE,REPLICATION CLIENT,CREATE VIEW,SHOW VIEW,CREATE ROUTINE,' +
  'ALTER ROUTINE,CREATE USER,EVENT,TRIGGER,CREATE TABLESPACE,CREATE ROLE,DROP ROLE'
).split(',')

/** Splits a list such as `SELECT (b, a), INSERT` into privileges with sorted columns. Drops `USAGE`, which grants nothing. */
function parsePrivilegeList(text: string): string[] {
  const words = text.split(/,(?![^(]*\))/).map((word) => word.trim().replace(/\s+/g, ' '))
  return words.flatMap((word) => {
    const [, plain = '', columns] = /^([^(]*?)\s*(?:\((.*)\))?$/.exec(word) ?? []
    const name = plain.toUpperCase()
    if (name === 'USAGE' || name === '') return []
    const canonicalName = privilegeAliases[name] ?? name
    if (columns === undefined) return [canonicalName]
    const names = columns.split(',').map((column) => column.trim().replaceAll('`', ''))
    return [`${canonicalName} (${names.sort().map(mysqlName).join(', ')})`]
  })
}

/** Parses the output of `SHOW GRANTS`, ignoring role and proxy grants. */
export function readGrants(rows: readonly Row[]): Grants {
  const found = new Map<string, string[]>()
  for (const row of rows) {
    const line = String(Object.values(row)[0])
    const [, privileges = '', on = '', rest = ''] = /^GRANT (.+?) ON (.+?) TO (.*)$/s.exec(line) ?? []
    if (on === '' || privileges === 'PROXY') continue
    const names = parsePrivilegeList(privileges)
    if (/ WITH GRANT OPTION/.test(rest)) names.push('GRANT')
    if (on === '*.*' && allOfMysql8.every((name) => names.includes(name)))
      names.splice(0, names.length, 'ALL', ...names.filter((name) => name === 'GRANT'))
    found.set(on, [...(found.get(on) ?? []), ...names])
  }
  // Server-specific privileges are listed on a separate line, but ALL covers them.
  return new Map([...found].map(([on, names]) => [on, names.includes('ALL') ? collapseToAll(names) : names]))
}

const collapseToAll = (names: readonly string[]) => ['ALL', ...(names.includes('GRANT') ? ['GRANT'] : [])]

/** Parses `shop.*:SELECT,INSERT/stock.items:ALL,GRANT` or the equivalent mapping. @throws ModuleFailure */
export function readPrivileges(text: string | Readonly<Record<string, string>>): Grants {
  const pairs =
    typeof text === 'string'
      ? text
          .trim()
          .split('/')
          .map((part): [string, string] => {
            const at = part.lastIndexOf(':')
            if (at < 0)
              throw new ModuleFailure(`priv: '${part}' has no privileges: write database.table:PRIVILEGE`)
            return [part.slice(0, at), part.slice(at + 1)]
          })
      : Object.entries(text)
  return new Map(pairs.map(([on, names]) => [quotedObject(on.trim()), parsePrivilegeList(names)]))
}

function quotedObject(on: string): string {
  const [, kind = '', rest = ''] = /^((?:FUNCTION|PROCEDURE) )?(.*)$/s.exec(on) ?? []
  const at = rest.lastIndexOf('.')
  if (at < 0) throw new ModuleFailure(`priv: '${on}' is not a table: write database.table, or database.*`)
  const quoted = [rest.slice(0, at), rest.slice(at + 1)].map((part) => {
    const plain = part.replace(/^`|`$/g, '')
    return plain === '*' ? '*' : mysqlName(plain)
  })
  return `${kind}${quoted.join('.')}`
}

export interface GrantStep {
  readonly verb: 'grant' | 'revoke'
  readonly on: string
  readonly names: readonly string[]
}

/** Returns the grants and revokes needed to set, append or subtract the `wanted` privileges. */
export function planGrants(
  current: Grants,
  wanted: Grants,
  mode: 'set' | 'append' | 'subtract',
): GrantStep[] {
  const same = (a: string) => (b: string) => a.toUpperCase() === b.toUpperCase()
  const without = (names: readonly string[], others: readonly string[]) =>
    names.filter((name) => !others.some(same(name)))
  const steps = [...new Set([...current.keys(), ...wanted.keys()])].flatMap((on): GrantStep[] => {
    const [granted, requested] = [current.get(on) ?? [], wanted.get(on) ?? []]
    if (mode === 'subtract')
      return [{ verb: 'revoke', on, names: requested.filter((name) => granted.some(same(name))) }]
    if (mode === 'append')
      return [{ verb: 'grant', on, names: without(requested, effectivePrivileges(granted, requested)) }]
    const excess = without(granted, requested)
    return [
      {
        verb: 'revoke',
        on,
        names: requested.includes('ALL') ? excess.filter((name) => name === 'GRANT') : excess,
      },
      {
        verb: 'grant',
        on,
        names: without(
          requested,
          excess.includes('ALL') ? granted.filter((name) => name === 'GRANT') : granted,
        ),
      },
    ]
  })
  return steps.filter(({ names }) => names.length > 0)
}

/** Returns the privileges already held. ALL includes every privilege except the grant option. */
const effectivePrivileges = (current: readonly string[], wanted: readonly string[]) =>
  current.includes('ALL') ? [...current, ...wanted.filter((name) => name !== 'GRANT')] : current

/** Returns the SQL statements for a step. @param account in the form `'name'@'host'` */
export function grantStatement({ verb, on, names }: GrantStep, account: string): string[] {
  const plain = names.filter((name) => name !== 'GRANT')
  const mayGrant = names.includes('GRANT')
  if (verb === 'grant') {
    const list = plain.length > 0 ? plain.join(', ') : 'USAGE'
    return [`GRANT ${list} ON ${on} TO ${account}${mayGrant ? ' WITH GRANT OPTION' : ''}`]
  }
  return [
    ...(mayGrant ? [`REVOKE GRANT OPTION ON ${on} FROM ${account}`] : []),
    ...(plain.length > 0 ? [`REVOKE ${plain.join(', ')} ON ${on} FROM ${account}`] : []),
  ]
}

import { pgName, pgText } from './postgresql.js'

/** The location of an object type's privileges: its `acldefault` letter, its catalog and the catalog's columns. */
interface Kind {
  readonly letter: string
  /** The keyword for this object type in GRANT. */
  readonly sql: string
  readonly from: string
  readonly columns: readonly [name: string, acl: string, owner: string]
  readonly schema?: string
  readonly condition?: string
}

const relationKind = (letter: string, sql: string, kinds: string): Kind => ({
  letter,
  sql,
  from: 'pg_class',
  columns: ['relname', 'relacl', 'relowner'],
  schema: 'relnamespace',
  condition: `relkind IN (${kinds})`,
})

const routineKind = (sql: string, condition: string): Kind => ({
  letter: 'f',
  sql,
  from: 'pg_proc',
  columns: ['oid::regprocedure::text', 'proacl', 'proowner'],
  schema: 'pronamespace',
  condition,
})

const simpleKind = (letter: string, sql: string, from: string, prefix: string, owner: string): Kind => ({
  letter,
  sql,
  from,
  columns: [`${prefix}name`, `${prefix}acl`, `${prefix}${owner}`],
})

/** The object types that can have privileges, keyed by their Ansible names. */
export const objectKinds = {
  table: relationKind('r', 'TABLE', "'r', 'p', 'v', 'm', 'f'"),
  sequence: relationKind('s', 'SEQUENCE', "'S'"),
  function: routineKind('FUNCTION', "prokind <> 'p'"),
  procedure: routineKind('PROCEDURE', "prokind = 'p'"),
  database: simpleKind('d', 'DATABASE', 'pg_database', 'dat', 'dba'),
  schema: simpleKind('n', 'SCHEMA', 'pg_namespace', 'nsp', 'owner'),
  language: simpleKind('l', 'LANGUAGE', 'pg_language', 'lan', 'owner'),
  tablespace: simpleKind('t', 'TABLESPACE', 'pg_tablespace', 'spc', 'owner'),
  foreign_data_wrapper: simpleKind('F', 'FOREIGN DATA WRAPPER', 'pg_foreign_data_wrapper', 'fdw', 'owner'),
  foreign_server: simpleKind('S', 'FOREIGN SERVER', 'pg_foreign_server', 'srv', 'owner'),
  type: { ...simpleKind('T', 'TYPE', 'pg_type', 'typ', 'owner'), schema: 'typnamespace' },
} satisfies Readonly<Record<string, Kind>>

export type ObjectKind = keyof typeof objectKinds

export const isRoutine = (kind: ObjectKind) => kind === 'function' || kind === 'procedure'

/** Formats an object name for GRANT. In `name`, a function's arguments are separated by colons, as in `add(int:int)`. */
export function objectName(kind: ObjectKind, schema: string | undefined, name: string): string {
  const [, plain = name, rest = ''] = isRoutine(kind) ? (/^([^(]+)(\(.*\))?$/s.exec(name) ?? []) : []
  const quotedName = `${pgName(plain)}${rest.replaceAll(':', ',')}`
  return 'schema' in objectKinds[kind] && schema !== undefined
    ? `${pgName(schema)}.${quotedName}`
    : quotedName
}

/**
 * Returns a query for objects and their privileges. `fresh` is true if the privileges were never set, and `everything` is the
 * expansion of ALL.
 * @param names undefined selects all objects in the schema
 */
export function objectsQuery(
  kind: ObjectKind,
  schema: string | undefined,
  names: readonly string[] | undefined,
): string {
  const { letter, from, columns, schema: namespace, condition }: Kind = objectKinds[kind]
  const [name, acl, owner] = columns
  const literalList = (values: readonly string[]) => values.map(pgText).join(', ')
  const conditions = [
    ...(condition === undefined ? [] : [condition]),
    ...(namespace === undefined || schema === undefined
      ? []
      : [`${namespace} = (SELECT oid FROM pg_namespace WHERE nspname = ${pgText(schema)})`]),
    ...(names === undefined
      ? []
      : isRoutine(kind)
        ? [
            `oid IN (${names.map((one) => `${pgText(objectName(kind, schema, one))}::regprocedure`).join(', ')})`,
          ]
        : [`${name} IN (${literalList(names)})`]),
  ]
  const defaultAcl = `acldefault('${letter}', ${owner})`
  return `SELECT ${name} AS name, ${acl} IS NULL AS fresh, (SELECT json_agg(${entry}) FROM aclexplode(coalesce(${acl}, ${defaultAcl}))) AS entries, ARRAY(SELECT privilege_type FROM aclexplode(${defaultAcl}) WHERE grantee = ${owner}) AS everything FROM ${from} WHERE ${conditions.join(' AND ') || 'true'}`
}

const entry =
  "json_build_object('role', CASE grantee WHEN 0 THEN 'PUBLIC' ELSE pg_get_userbyid(grantee) END, 'isPublic', grantee = 0, 'name', privilege_type, 'mayGrant', is_grantable)"

/** The object types that can have default privileges, each with its pg_default_acl letter and the expansion of ALL. */
export const defaultKinds: Readonly<Record<string, readonly [letter: string, all: readonly string[]]>> = {
  TABLES: ['r', ['SELECT', 'INSERT', 'UPDATE', 'DELETE', 'TRUNCATE', 'REFERENCES', 'TRIGGER', 'MAINTAIN']],
  SEQUENCES: ['S', ['SELECT', 'UPDATE', 'USAGE']],
  FUNCTIONS: ['f', ['EXECUTE']],
  TYPES: ['T', ['USAGE']],
  SCHEMAS: ['n', ['CREATE', 'USAGE']],
}

/** Returns a query for default privileges. @param schema undefined selects the defaults that apply to all schemas */
export function defaultAclQuery(schema: string | undefined): string {
  const namespace =
    schema === undefined ? '0' : `(SELECT oid FROM pg_namespace WHERE nspname = ${pgText(schema)})`
  return `SELECT pg_get_userbyid(defaclrole) AS owner, defaclobjtype AS letter, (SELECT json_agg(${entry}) FROM aclexplode(defaclacl)) AS entries FROM pg_default_acl WHERE defaclnamespace = ${namespace}`
}

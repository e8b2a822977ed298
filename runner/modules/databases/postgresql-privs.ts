import { z } from 'zod'
import { ModuleFailure } from '../kit/module.js'
import { bool, name, textList } from '../kit/schema.js'
import { defineDatabaseModule, type Plan, type Row } from './lib/define.js'
import { pgName, pgText, postgresqlAliases, postgresqlClient, postgresqlLogin } from './lib/postgresql.js'
import {
  defaultAclQuery,
  defaultKinds,
  isRoutine,
  type ObjectKind,
  objectKinds,
  objectName,
  objectsQuery,
} from './lib/postgresql-objects.js'
import {
  changesDefaults,
  changesTarget,
  type DefaultRow,
  type Grantee,
  type Target,
  type WantedPrivileges,
} from './lib/postgresql-privileges.js'

const types = [...(Object.keys(objectKinds) as ObjectKind[]), 'group', 'default_privs'] as const
const schemaScopedTypes = ['table', 'sequence', 'function', 'procedure', 'type', 'default_privs']
const allInSchemaTypes = ['table', 'sequence', 'function', 'procedure']

const privileges = textList
  .transform((list) =>
    list.map((one) =>
      one
        .toUpperCase()
        .replace(/^TEMP$/, 'TEMPORARY')
        .replace('ALL PRIVILEGES', 'ALL'),
    ),
  )
  .refine(
    (list) => list.every((one) => /^[A-Z]+(?:[_ ][A-Z]+)*$/.test(one)),
    'must be privileges, such as SELECT',
  )

const args = z
  .strictObject({
    login_db: name.describe('Database.'),
    roles: textList.describe('Roles that get or lose the privileges. `PUBLIC`: all.'),
    state: z.enum(['present', 'absent']).default('present').describe('`present` grants, `absent` revokes.'),
    privs: privileges.optional().describe('Privileges, or `ALL`.'),
    type: z
      .enum(types)
      .default('table')
      .describe(
        'Type of the objects. `group`: make the roles members. `default_privs`: for objects that will be created.',
      ),
    objs: textList
      .optional()
      .describe(
        'Objects. Default with type `database`: `login_db`. `ALL_IN_SCHEMA`: all of the schema. With `default_privs`: `TABLES`, ' +
          '`SEQUENCES`, `FUNCTIONS`, `TYPES`, `SCHEMAS` or `ALL_DEFAULT`. Functions have their arguments, as in `add(int:int)`.',
      ),
    schema: name.optional().describe('Schema of the objects. Default: `public`.'),
    grant_option: bool.optional().describe('Let the roles grant the privileges to others.'),
    target_roles: textList.default([]).describe('With `default_privs`: roles that will create the objects.'),
    fail_on_role: bool.default(true).describe('Fail if a role does not exist, instead of leaving it out.'),
    ...postgresqlLogin,
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    if (value.schema !== undefined && !schemaScopedTypes.includes(value.type))
      issue(`cannot be used with type ${value.type}`, 'schema')
    if (value.objs === undefined && value.type !== 'database')
      issue(`is required with type ${value.type}`, 'objs')
    if (value.type === 'group' && value.privs !== undefined) issue('cannot be used with type group', 'privs')
    if (value.type !== 'group' && value.privs === undefined)
      issue(`is required with type ${value.type}`, 'privs')
    if (value.objs?.includes('ALL_IN_SCHEMA') && !allInSchemaTypes.includes(value.type))
      issue(`ALL_IN_SCHEMA cannot be used with type ${value.type}`, 'objs')
    if (
      value.type === 'default_privs' &&
      !defaultObjects(value.objs).every((one) => Object.hasOwn(defaultKinds, one))
    )
      issue(`must be ALL_DEFAULT or of ${Object.keys(defaultKinds).join(', ')}`, 'objs')
  })

type Args = z.output<typeof args>

interface State {
  readonly roles: ReadonlySet<string>
  readonly user: string
  readonly session: string
  readonly rows: readonly Row[]
}

function defaultObjects(objs: readonly string[] = []): string[] {
  if (objs.includes('ALL_DEFAULT')) return Object.keys(defaultKinds).filter((one) => one !== 'SCHEMAS')
  return objs.map((one) => one.toUpperCase())
}

const schemaOf = ({ type, schema, objs }: Args) => {
  if (!schemaScopedTypes.includes(type) || schema === 'not-specified') return undefined
  return type === 'default_privs' && objs?.[0]?.toUpperCase() === 'SCHEMAS' ? undefined : (schema ?? 'public')
}

const objectsOf = ({ objs, login_db }: Args) => objs ?? [login_db]
const isAllInSchema = ({ objs = [] }: Args) => objs.includes('ALL_IN_SCHEMA')

function titleOf({ state, privs = ['membership'], type, roles, ...rest }: Args): string {
  const on = `${type === 'default_privs' ? 'new ' : `${type} `}${(rest.objs ?? [rest.login_db]).join(', ')}`
  return `${state === 'present' ? 'grant' : 'revoke'} ${privs.join(', ')} on ${on} ${state === 'present' ? 'to' : 'from'} ${roles.join(', ')}`
}

/** Manages PostgreSQL privileges. */
export const postgresqlPrivs = defineDatabaseModule({
  name: 'postgresql_privs',
  doc: {
    summary: 'Grant and revoke privileges in PostgreSQL',
    description:
      'The host needs `psql`, and no Python. A local server usually lets only the user `postgres` in: set `become_user`.',
    examples: [
      '- name: Let reports read all tables\n  postgresql_privs: { login_db: shop, roles: reports, privs: SELECT, objs: ALL_IN_SCHEMA }\n  become_user: postgres',
      '- name: Let the shop create schemas\n  postgresql_privs: { login_db: shop, roles: shop, type: database, privs: CREATE }\n  become_user: postgres',
    ],
  },
  args: args as z.ZodType<Args>,
  aliases: {
    ...postgresqlAliases,
    db: 'login_db',
    database: 'login_db',
    role: 'roles',
    priv: 'privs',
    obj: 'objs',
    admin_option: 'grant_option',
  },
  client: postgresqlClient,
  title: titleOf,
  queries: (args) => [
    `SELECT current_user::text AS user, session_user::text AS session, ARRAY(SELECT rolname::text FROM pg_roles WHERE rolname IN (${[...args.roles, ...args.target_roles, ...(args.type === 'group' ? objectsOf(args) : [])].map(pgText).join(', ')})) AS roles`,
    args.type === 'group'
      ? `SELECT pg_get_userbyid(roleid) AS name, pg_get_userbyid(member) AS member, bool_or(admin_option) AS admin FROM pg_auth_members GROUP BY 1, 2`
      : args.type === 'default_privs'
        ? defaultAclQuery(schemaOf(args))
        : objectsQuery(args.type, schemaOf(args), isAllInSchema(args) ? undefined : objectsOf(args)),
  ],
  read(_args, [roleRows = [], rows = []]): State {
    const { roles, user, session } = roleRows[0] ?? {}
    return { roles: new Set(roles as readonly string[]), user: String(user), session: String(session), rows }
  },
  plan(args, state): Plan | undefined {
    const grantees = args.roles.flatMap((role) => granteeOf(role, args, state))
    const unknown = [
      ...grantees.filter(isUnknown(state)),
      ...(args.type === 'group' ? groupsMissing(args, state) : []),
    ]
    const requires = unknown.map(({ name: role }) => `role:${role}`)
    if (requires.length > 0) return { summary: [titleOf(args)], statements: [], requires }
    if (grantees.length === 0) return undefined
    const statements = statementsFor(args, state, grantees)
    return statements.length > 0 ? { summary: [titleOf(args)], statements } : undefined
  },
})

const implicitRoles = ['PUBLIC', 'CURRENT_USER', 'SESSION_USER', 'CURRENT_ROLE']

function granteeOf(role: string, { fail_on_role }: Args, state: State): Grantee[] {
  const upper = role.toUpperCase()
  if (upper === 'PUBLIC') return [{ sql: 'PUBLIC', name: 'PUBLIC', isPublic: true }]
  if (implicitRoles.includes(upper))
    return [{ sql: upper, name: upper === 'SESSION_USER' ? state.session : state.user, isPublic: false }]
  return state.roles.has(role) || fail_on_role ? [{ sql: pgName(role), name: role, isPublic: false }] : []
}

const isUnknown =
  ({ roles }: State) =>
  ({ name: role, sql }: Grantee) =>
    sql.startsWith('"') && !roles.has(role)

const groupsMissing = (args: Args, { roles }: State) =>
  objectsOf(args)
    .filter((group) => !roles.has(group))
    .map((group) => ({ name: group }))

function statementsFor(args: Args, state: State, grantees: readonly Grantee[]): string[] {
  const { type, state: wantedState, grant_option: mayGrant, privs = [] } = args
  const wanted: WantedPrivileges = { state: wantedState, privileges: privs, grantees, mayGrant }
  const granteeList = grantees.map(({ sql }) => sql).join(', ')
  if (type === 'group') return membershipStatements(args, state, grantees, granteeList)
  if (type === 'default_privs') return defaultAclStatements(args, state, wanted, granteeList)
  const found = state.rows as readonly unknown[] as readonly Target[]
  const names = isAllInSchema(args) ? [] : objectsOf(args)
  // The server resolves function signatures itself and fails if one does not exist.
  const missing = isRoutine(type) ? [] : names.filter((one) => !found.some((target) => target.name === one))
  if (missing.length > 0)
    throw new ModuleFailure(`${type} ${missing.join(', ')} does not exist in the database ${args.login_db}`)
  if (!found.some((target) => changesTarget(target, wanted))) return []
  const { sql } = objectKinds[type]
  const schema = schemaOf(args)
  const on = isAllInSchema(args)
    ? `ALL ${sql}S IN SCHEMA ${pgName(schema ?? 'public')}`
    : `${sql} ${names.map((one) => objectName(type, schema, one)).join(', ')}`
  const privilegeClause = `${privs.join(', ').replaceAll('_', ' ')} ON ${on}`
  if (wantedState === 'absent') return [`REVOKE ${privilegeClause} FROM ${granteeList}`]
  return [
    `GRANT ${privilegeClause} TO ${granteeList}${mayGrant ? ' WITH GRANT OPTION' : ''}`,
    ...(mayGrant === false ? [`REVOKE GRANT OPTION FOR ${privilegeClause} FROM ${granteeList}`] : []),
  ]
}

function membershipStatements(
  args: Args,
  { rows }: State,
  grantees: readonly Grantee[],
  granteeList: string,
): string[] {
  const { state, grant_option: mayGrant } = args
  const groups = objectsOf(args)
  const isUpToDate = groups.every((group) =>
    grantees.every(({ name: member }) => {
      const found = rows.find((row) => row.name === group && row.member === member)
      if (state === 'absent') return !found
      return found !== undefined && (mayGrant === undefined || found.admin === mayGrant)
    }),
  )
  if (isUpToDate) return []
  const list = groups.map(pgName).join(', ')
  if (state === 'absent') return [`REVOKE ${list} FROM ${granteeList}`]
  return [
    `GRANT ${list} TO ${granteeList}${mayGrant ? ' WITH ADMIN OPTION' : ''}`,
    ...(mayGrant === false ? [`REVOKE ADMIN OPTION FOR ${list} FROM ${granteeList}`] : []),
  ]
}

function defaultAclStatements(
  args: Args,
  state: State,
  wanted: WantedPrivileges,
  granteeList: string,
): string[] {
  const owners = args.target_roles.length > 0 ? args.target_roles : [state.user]
  const objects = defaultObjects(args.objs)
  const rows = state.rows as readonly unknown[] as readonly DefaultRow[]
  if (!owners.some((owner) => changesDefaults(rows, owner, objects, wanted))) return []
  const schema = schemaOf(args)
  const roles = args.target_roles.length > 0 ? ` FOR ROLE ${args.target_roles.map(pgName).join(', ')}` : ''
  const alter = `ALTER DEFAULT PRIVILEGES${roles}${schema === undefined ? '' : ` IN SCHEMA ${pgName(schema)}`}`
  const option = args.grant_option ? ' WITH GRANT OPTION' : ''
  return objects.flatMap((object) => [
    `${alter} REVOKE ${args.state === 'absent' ? wanted.privileges.join(', ') : 'ALL'} ON ${object} FROM ${granteeList}`,
    ...(args.state === 'absent'
      ? []
      : [`${alter} GRANT ${wanted.privileges.join(', ')} ON ${object} TO ${granteeList}${option}`]),
  ])
}

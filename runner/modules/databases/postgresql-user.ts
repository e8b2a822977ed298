import { z } from 'zod'
import { creation, deletion } from '../../changes.js'
import { ModuleFailure } from '../kit/module.js'
import { bool, int, name, reveal, secretLine, text, textList } from '../kit/schema.js'
import { always } from '../kit/without-effect.js'
import { defineDatabaseModule, type Plan, type Row } from './lib/define.js'
import { pgName, pgText, postgresqlAliases, postgresqlClient, postgresqlLogin } from './lib/postgresql.js'
import { isPostgresqlPassword } from './lib/postgresql-password.js'

/** Maps role attributes to their catalog columns. */
const flags: Readonly<Record<string, string>> = {
  SUPERUSER: 'rolsuper',
  CREATEROLE: 'rolcreaterole',
  CREATEDB: 'rolcreatedb',
  INHERIT: 'rolinherit',
  LOGIN: 'rolcanlogin',
  REPLICATION: 'rolreplication',
  BYPASSRLS: 'rolbypassrls',
}

const flagList = textList
  .transform((list) => list.map((one) => one.toUpperCase()))
  .refine((list) => list.every((one) => Object.hasOwn(flags, one.replace(/^NO/, ''))), {
    message: `must be of ${Object.keys(flags).join(', ')}, each also with NO before it`,
  })

const args = z.strictObject({
  name: name.describe('Name of the role.'),
  state: z.enum(['present', 'absent']).default('present'),
  password: secretLine
    .optional()
    .describe('Password, or its hash as the server keeps it. Empty: the role has none.'),
  role_attr_flags: flagList.default([]).describe('Attributes, such as `CREATEDB,NOSUPERUSER`.'),
  expires: name.optional().describe('Time after which the password is not valid, or `infinity`.'),
  conn_limit: int.optional().describe('Largest number of connections. -1: no limit.'),
  comment: text.optional().describe('Comment.'),
  no_password_changes: bool.default(false).describe('Change nothing of an existing role but its attributes.'),
  fail_on_user: bool.default(true).describe('With `absent`: fail if the role cannot be removed.'),
  encrypted: always(true, 'PostgreSQL has no unencrypted passwords'),
  login_db: name.optional().describe('Database to connect to.'),
  ...postgresqlLogin,
})

type Args = z.output<typeof args>

interface State {
  readonly role: Row | undefined
}

/** Manages PostgreSQL login roles. */
export const postgresqlUser = defineDatabaseModule({
  name: 'postgresql_user',
  doc: {
    summary: 'Manage users (roles) of PostgreSQL',
    description:
      'The host needs `psql`, and no Python. A local server usually lets only the user `postgres` in: set `become_user`. For ' +
      'privileges use `postgresql_privs`.',
    examples: [
      '- name: Create the user of the shop\n  postgresql_user: { name: shop, password: <%= shop_password %> }\n  become_user: postgres',
    ],
  },
  args: args as z.ZodType<Args>,
  aliases: { ...postgresqlAliases, user: 'name', db: 'login_db', fail_on_role: 'fail_on_user' },
  client: postgresqlClient,
  title: titleOf,
  queries: ({ name: role, expires }) => {
    const expiryMatchesSql =
      expires === undefined ? 'true' : `rolvaliduntil IS NOT DISTINCT FROM ${pgText(expires)}::timestamptz`
    const roleQuery = (table: string) =>
      `SELECT r.*, ${expiryMatchesSql} AS is_until, coalesce(shobj_description(r.oid, 'pg_authid'), '') AS comment, current_setting('password_encryption') AS encryption FROM ${table} r WHERE rolname = ${pgText(role)}`
    // Managed cloud databases deny access to pg_authid even to role administrators, so fall back to pg_roles.
    return [
      "\\set tsplay_may false\nSELECT has_table_privilege('pg_authid', 'SELECT') AS tsplay_may \\gset\n\\if :tsplay_may",
      roleQuery('pg_authid'),
      '\\else',
      roleQuery('pg_roles'),
      '\\endif',
    ]
  },
  read: (_args, [rows = []]): State => ({ role: rows[0] }),
  plan(args, { role }): Plan | undefined {
    const quotedName = pgName(args.name)
    if (args.state === 'absent')
      return role && { summary: [deletion(`the user ${args.name}`)], statements: [`DROP ROLE ${quotedName}`] }
    const parts = role ? changes(args, role) : createParts(args)
    const { comment } = args
    const comments =
      comment === undefined || comment === (role?.comment ?? '') ? [] : [`set the comment of ${args.name}`]
    if (role && parts.length + comments.length === 0) return undefined
    const verb = role ? 'ALTER ROLE' : 'CREATE USER'
    return {
      summary: role ? [...parts.map(([phrase]) => phrase), ...comments] : [creation(`the user ${args.name}`)],
      statements: [
        ...(role && parts.length === 0 ? [] : [[verb, quotedName, ...parts.map(([, sql]) => sql)].join(' ')]),
        ...(comments.length === 0 ? [] : [`COMMENT ON ROLE ${quotedName} IS ${pgText(comment!)}`]),
      ],
      provides: [`role:${args.name}`],
    }
  },
  async apply(host, args, { statements }) {
    const run = () => postgresqlClient.run(host, args, statements, titleOf(args))
    if (args.state === 'present' || args.fail_on_user) {
      await run()
      return args.state === 'absent' ? { user_removed: true } : {}
    }
    try {
      await run()
      return { user_removed: true }
    } catch (error) {
      if (!(error instanceof ModuleFailure)) throw error
      return { user_removed: false, changed: false, msg: error.message }
    }
  },
  result: ({ name: user }) => ({ user }),
})

function titleOf({ name: role, state }: Args): string {
  return `${state === 'absent' ? 'remove' : 'set'} the user ${role}`
}

type Part = readonly [phrase: string, sql: string]

function createParts({ password, role_attr_flags, expires, conn_limit }: Args): Part[] {
  const sql = [
    ...(reveal(password ?? '') === '' ? [] : [passwordPart(password!)]),
    ...role_attr_flags,
    ...(expires === undefined ? [] : [`VALID UNTIL ${pgText(expires)}`]),
    ...(conn_limit === undefined ? [] : [`CONNECTION LIMIT ${conn_limit}`]),
  ]
  return sql.map((one) => ['', one])
}

const passwordPart = (password: NonNullable<Args['password']>) =>
  reveal(password) === '' ? 'PASSWORD NULL' : `PASSWORD ${pgText(reveal(password))}`

function changes(args: Args, role: Row): Part[] {
  const { name: user, password, expires, conn_limit } = args
  const changedFlags = args.role_attr_flags.filter(
    (flag) => role[flags[flag.replace(/^NO/, '')]!] !== !flag.startsWith('NO'),
  )
  const attributes = changedFlags.map((flag): Part => [`set ${flag} for ${user}`, flag])
  if (args.no_password_changes) return attributes
  const passwordMatches =
    password === undefined ||
    isPostgresqlPassword(
      (role.rolpassword as string) ?? null,
      reveal(password),
      user,
      String(role.encryption),
    )
  return [
    ...(passwordMatches ? [] : [[`set the password of ${user}`, passwordPart(password)] as const]),
    ...attributes,
    ...(role.is_until
      ? []
      : [[`set the expiry of ${user} to ${expires}`, `VALID UNTIL ${pgText(expires!)}`] as const]),
    ...(conn_limit === undefined || conn_limit === role.rolconnlimit
      ? []
      : [
          [`set the connection limit of ${user} to ${conn_limit}`, `CONNECTION LIMIT ${conn_limit}`] as const,
        ]),
  ]
}

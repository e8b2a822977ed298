import { z } from 'zod'
import { creation, deletion, type Phrase } from '../../changes.js'
import { ModuleFailure } from '../kit/module.js'
import { bool, name, reveal, secretLine, text, withoutNul } from '../kit/schema.js'
import { withoutEffect } from '../kit/without-effect.js'
import { defineDatabaseModule, type Plan, type Row } from './lib/define.js'
import { mysqlAliases, mysqlClient, mysqlLogin, mysqlText } from './lib/mysql.js'
import { type Grants, grantStatement, planGrants, readGrants, readPrivileges } from './lib/mysql-grants.js'
import { isHashOf, isNativeHash, nativeHash } from './lib/mysql-password.js'

const passwordPlugins = [
  'mysql_native_password',
  'caching_sha2_password',
  'sha256_password',
  'ed25519',
  'parsec',
]

const args = z
  .strictObject({
    name: z.union([name, z.literal('')]).describe('User name. Empty: the anonymous user.'),
    host: name.default('localhost').describe('Host that the user connects from. `%`: any.'),
    host_all: bool.default(false).describe('All existing accounts of the user, whatever their host.'),
    state: z.enum(['present', 'absent']).default('present'),
    password: secretLine.optional().describe('Password of the user.'),
    encrypted: bool.default(false).describe('`password` is a hash of `mysql_native_password`.'),
    update_password: z
      .enum(['always', 'on_create', 'on_new_username'])
      .default('always')
      .describe(
        '`on_create`: only new accounts get the password. `on_new_username`: they get that of other accounts.',
      ),
    priv: z
      .union([text, withoutNul(z.record(z.string(), text))])
      .optional()
      .describe(
        'Privileges, as `database.table:PRIVILEGE,…`, with `/` between several; or a mapping of the same.',
      ),
    append_privs: bool.default(false).describe('Keep other privileges of the user.'),
    subtract_privs: bool.default(false).describe('Remove the privileges of `priv`.'),
    tls_requires: withoutNul(z.record(z.string(), text.nullable()))
      .optional()
      .describe('Require TLS: `SSL`, `X509`, or values of `CIPHER`, `ISSUER` and `SUBJECT`.'),
    plugin: name
      .refine((v) => /^\w+$/.test(v), 'is not the name of a plugin')
      .optional()
      .describe('Authentication plugin, such as `unix_socket`.'),
    plugin_hash_string: secretLine.optional().describe('Hash for `plugin`.'),
    plugin_auth_string: secretLine.optional().describe('Password for `plugin`. It is set in every run.'),
    sql_log_bin: bool.default(true).describe('Write the changes to the binary log.'),
    // Column names are always compared case-insensitively, as on the server.
    ...withoutEffect('column_case_sensitive'),
    ...mysqlLogin,
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    const hasPassword = reveal(value.password ?? '') !== ''
    const givenAuthArgs = (['plugin_hash_string', 'plugin_auth_string'] as const).filter(
      (key) => reveal(value[key] ?? '') !== '',
    )
    if (value.state === 'present') {
      if (givenAuthArgs.length > 1)
        issue('cannot be used together with plugin_hash_string', 'plugin_auth_string')
      if (givenAuthArgs[0] && !hasPassword && value.plugin === undefined)
        issue('needs plugin', givenAuthArgs[0])
      if (givenAuthArgs[0] && hasPassword && reveal(value[givenAuthArgs[0]]!) !== reveal(value.password!))
        issue('differs from password: set only one', givenAuthArgs[0])
      const plugins = value.encrypted ? ['mysql_native_password'] : passwordPlugins
      if (hasPassword && value.plugin !== undefined && !plugins.includes(value.plugin))
        issue(`cannot use this password: omit one of them, or use ${plugins.join(', ')}`, 'plugin')
    }
    if (Object.keys(value.tls_requires ?? {}).some((key) => !/^(SSL|X509|CIPHER|ISSUER|SUBJECT)$/i.test(key)))
      issue('takes only SSL, X509, CIPHER, ISSUER and SUBJECT', 'tls_requires')
    if (value.append_privs && value.subtract_privs)
      issue('cannot be used together with append_privs', 'subtract_privs')
    if (value.encrypted && value.password !== undefined && !isNativeHash(reveal(value.password)))
      issue('must be * and 40 hexadecimal digits with encrypted: true', 'password')
  })

type Args = z.output<typeof args>

interface State {
  readonly accounts: readonly Row[]
  readonly grants: Grants
  readonly hasNative: boolean
  readonly isMariadb: boolean
}

/** Lowercases column names, because MySQL and MariaDB capitalize them differently. */
const lowercaseKeys = (row: Row): Row =>
  Object.fromEntries(Object.entries(row).map(([key, v]) => [key.toLowerCase(), v ?? '']))

const accountOf = (user: string, host: string) => `${mysqlText(user)}@${mysqlText(host)}`
const displayName = ({ name: user, host, host_all }: Args) => (host_all ? user || "''" : `${user}@${host}`)

/** Manages MySQL and MariaDB accounts. */
export const mysqlUser = defineDatabaseModule({
  name: 'mysql_user',
  doc: {
    summary: 'Manage users of MySQL and MariaDB, and their privileges',
    description:
      'The host needs the client `mariadb` or `mysql`, and no Python. With `mysql_native_password`, only the hash of a password is sent.',
    examples: [
      '- name: Create the user of the shop\n  mysql_user: { name: shop, password: <%= shop_password %>, priv: "shop.*:ALL" }',
      '- name: Remove the anonymous users\n  mysql_user: { name: "", host_all: true, state: absent }',
    ],
  },
  args: args as z.ZodType<Args>,
  aliases: { ...mysqlAliases, user: 'name' },
  client: mysqlClient,
  title: (args) => `${args.state === 'absent' ? 'remove' : 'set'} the user ${displayName(args)}`,
  queries: ({ name: user, host, host_all, priv }) => [
    `SELECT * FROM mysql.user WHERE User = ${mysqlText(user)}`,
    "SELECT PLUGIN_NAME FROM information_schema.PLUGINS WHERE PLUGIN_NAME = 'mysql_native_password' AND PLUGIN_STATUS = 'ACTIVE'",
    'SELECT VERSION() AS version',
    // This query must come last, because it fails if the account does not exist.
    ...(priv === undefined || host_all ? [] : [`SHOW GRANTS FOR ${accountOf(user, host.toLowerCase())}`]),
  ],
  read: (_args, [accounts = [], native = [], server = [], grants = []]): State => ({
    accounts: accounts.map(lowercaseKeys),
    grants: readGrants(grants),
    isMariadb: /mariadb/i.test(String(server[0]?.version)),
    hasNative: native.length > 0,
  }),
  plan(args, state): Plan | undefined {
    const found = state.accounts.filter(({ host }) => args.host_all || host === args.host.toLowerCase())
    const steps =
      args.state === 'absent'
        ? found.map(({ host }) => dropStep(args.name, String(host)))
        : found.length === 0
          ? createSteps(args, state)
          : found.flatMap((account) => alterSteps(args, state, account))
    if (steps.length === 0) return undefined
    return {
      summary: steps.map(({ summary }) => summary),
      statements: [
        ...(args.sql_log_bin ? [] : ['SET SQL_LOG_BIN = 0']),
        ...steps.flatMap(({ statements }) => statements),
      ],
    }
  },
  result: ({ name: user }) => ({ user }),
})

interface Step {
  readonly summary: Phrase
  readonly statements: readonly string[]
}

const dropStep = (user: string, host: string): Step => ({
  summary: deletion(`the user ${user}@${host}`),
  statements: [`DROP USER ${accountOf(user, host)}`],
})

function createSteps(args: Args, state: State): Step[] {
  if (args.host_all) throw new ModuleFailure(`there is no user ${args.name}: host_all cannot create one`)
  const account = accountOf(args.name, args.host.toLowerCase())
  const existingCredentials = new Set(state.accounts.map((one) => JSON.stringify([one.plugin, hashIn(one)])))
  const [plugin, hash] =
    existingCredentials.size === 1 ? (JSON.parse([...existingCredentials][0]!) as [string, string]) : ['', '']
  const authClause =
    args.update_password === 'on_new_username' && plugin !== ''
      ? ` IDENTIFIED WITH ${plugin} AS ${mysqlText(hash)}`
      : identifiedBy(args, state)
  const tlsClause = requireClause(wantedTls(args))
  return [
    {
      summary: creation(`the user ${displayName(args)}`),
      statements: [
        `CREATE USER ${account}${authClause}${tlsClause === 'NONE' ? '' : ` REQUIRE ${tlsClause}`}`,
      ],
    },
    ...(args.subtract_privs ? [] : privilegeSteps(args, new Map(), account)),
  ]
}

function alterSteps(args: Args, state: State, account: Row): Step[] {
  const accountSql = accountOf(args.name, String(account.host))
  const accountName = `${args.name}@${account.host}`
  const tlsClause = requireClause(wantedTls(args))
  return [
    ...(args.update_password === 'always' && authDiffers(args, account)
      ? [
          {
            summary: `set the password of ${accountName}`,
            statements: [`ALTER USER ${accountSql}${identifiedBy(args, state)}`],
          },
        ]
      : []),
    ...privilegeSteps(args, state.grants, accountSql),
    ...(tlsClause === requireClause(tlsOf(account))
      ? []
      : [
          {
            summary: `require ${tlsClause} of ${accountName}`,
            statements: [`ALTER USER ${accountSql} REQUIRE ${tlsClause}`],
          },
        ]),
  ]
}

/** Returns the stored password hash. Older servers keep it in a separate `password` column. */
const hashIn = ({ password, authentication_string: string }: Row) => String(password || string || '')

function authDiffers(
  { password, encrypted, plugin, plugin_hash_string, plugin_auth_string }: Args,
  account: Row,
): boolean {
  const hash = hashIn(account)
  const wanted = reveal(password ?? '')
  if (plugin !== undefined && account.plugin !== plugin) return true
  if (plugin !== undefined && wanted === '')
    return (
      plugin_auth_string !== undefined ||
      (plugin_hash_string !== undefined && reveal(plugin_hash_string) !== account.authentication_string)
    )
  return wanted !== '' && (encrypted ? hash.toUpperCase() !== wanted.toUpperCase() : !isHashOf(hash, wanted))
}

function identifiedBy(args: Args, { hasNative, isMariadb }: State): string {
  const { password, plugin, plugin_hash_string: hash, plugin_auth_string: auth } = args
  const wanted = reveal(password ?? '')
  if (plugin !== undefined && (wanted === '' || plugin !== 'mysql_native_password')) {
    const text = wanted || reveal(auth ?? '')
    if (text === '')
      return ` IDENTIFIED WITH ${plugin}${hash === undefined ? '' : ` AS ${mysqlText(reveal(hash))}`}`
    const value = mysqlText(text)
    if (plugin === 'pam') return ` IDENTIFIED WITH ${plugin} USING ${value}`
    return ` IDENTIFIED WITH ${plugin} ${isMariadb ? `USING PASSWORD(${value})` : `BY ${value}`}`
  }
  if (wanted === '') return ''
  if (!hasNative && !args.encrypted && plugin === undefined) return ` IDENTIFIED BY ${mysqlText(wanted)}`
  return ` IDENTIFIED WITH mysql_native_password AS ${mysqlText(args.encrypted ? wanted : nativeHash(wanted))}`
}

function privilegeSteps(args: Args, current: Grants, account: string): Step[] {
  if (args.priv === undefined) return []
  if (args.host_all)
    throw new ModuleFailure('priv cannot be used together with host_all: use a task for each host')
  const mode = args.append_privs ? 'append' : args.subtract_privs ? 'subtract' : 'set'
  return planGrants(current, readPrivileges(args.priv), mode).map((step) => ({
    summary: `${step.verb} ${step.names.join(', ')} on ${step.on} ${step.verb === 'grant' ? 'to' : 'from'} ${displayName(args)}`,
    statements: grantStatement(step, account),
  }))
}

type Tls = Readonly<Record<string, string | null | undefined>>

const wantedTls = ({ tls_requires = {} }: Args): Tls =>
  Object.fromEntries(Object.entries(tls_requires).map(([key, value]) => [key.toUpperCase(), value]))

const tlsOf = (account: Row): Tls => {
  const given = { CIPHER: account.ssl_cipher, ISSUER: account.x509_issuer, SUBJECT: account.x509_subject }
  const type = { ANY: 'SSL', X509: 'X509' }[String(account.ssl_type)]
  const values = Object.entries(given).flatMap(([key, value]) =>
    value ? [[key, String(value)] as const] : [],
  )
  return { ...Object.fromEntries(values), ...(type ? { [type]: null } : {}) }
}

/** Returns the argument of the REQUIRE clause. */
function requireClause(tls: Tls): string {
  const values = ['CIPHER', 'ISSUER', 'SUBJECT'].flatMap((key) =>
    tls[key] ? [`${key} ${mysqlText(tls[key])}`] : [],
  )
  if (values.length > 0) return values.join(' AND ')
  return 'X509' in tls ? 'X509' : Object.keys(tls).length > 0 ? 'SSL' : 'NONE'
}

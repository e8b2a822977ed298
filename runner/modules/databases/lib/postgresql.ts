import { randomBytes } from 'node:crypto'
import { z } from 'zod'
import { expandHome } from '../../files/lib/fragments.js'
import type { ApplyHost, ProbeHost } from '../../kit/module.js'
import { mustRun, readJson } from '../../kit/outcome.js'
import { name, path, port, secretLine } from '../../kit/schema.js'
import { type ScriptValue, shellScript, yesNo } from '../../kit/script.js'
import { withoutEffect } from '../../kit/without-effect.js'
import type { Client, Row, Unavailable } from './define.js'

/** The login arguments shared by all PostgreSQL modules. */
export const postgresqlLogin = {
  login_user: name.default('postgres').describe('Role to log in as.'),
  login_password: secretLine.optional().describe('Password of `login_user`.'),
  login_host: name.optional().describe('Host of the server. Default: the socket of the host.'),
  login_unix_socket: path.optional().describe('Directory of the socket.'),
  login_port: port.default(5432).describe('Port of the server.'),
  ssl_mode: z
    .enum(['allow', 'disable', 'prefer', 'require', 'verify-ca', 'verify-full'])
    .default('prefer')
    .describe('When to use TLS, as `sslmode` of libpq.'),
  ca_cert: path.optional().describe('Certificate authority of the server.'),
  ssl_cert: path.optional().describe('Client certificate.'),
  ssl_key: path.optional().describe('Key of the client certificate.'),
  session_role: name.optional().describe('Role to change to after the login.'),
  // Values are always quoted.
  ...withoutEffect('trust_input'),
}

export const postgresqlAliases = {
  login: 'login_user',
  host: 'login_host',
  unix_socket: 'login_unix_socket',
  port: 'login_port',
  ssl_rootcert: 'ca_cert',
}

const login = z.object(postgresqlLogin)

export interface PostgresqlLogin extends z.output<typeof login> {
  /** The database to connect to. */
  readonly login_db?: string | undefined
  readonly maintenance_db?: string | undefined
}

/** Quotes a string as an SQL literal that works with either setting of `standard_conforming_strings`. */
export const pgText = (value: string) =>
  value.includes('\\') ? `E'${value.replace(/[\\']/g, '$&$&')}'` : `'${value.replaceAll("'", "''")}'`

export const pgName = (value: string) => `"${value.replaceAll('"', '""')}"`

/** The variables of scripts that call a PostgreSQL client program. */
export const pgVars = [
  'host',
  'port',
  'user',
  'password',
  'database',
  'sslmode',
  'sslrootcert',
  'sslcert',
  'sslkey',
] as const

/** Shell code that exports the libpq login variables. The password is passed in the environment, never as an argument. */
export const loginPg = `${expandHome}PATH=$PATH:/usr/local/bin:/usr/local/pgsql/bin
PGCLIENTENCODING=UTF8
PGPORT=$port
PGUSER=$user
PGDATABASE=$database
PGSSLMODE=$sslmode
export PATH PGCLIENTENCODING PGPORT PGUSER PGDATABASE PGSSLMODE
if [ -n "$host" ]; then export PGHOST="$host"; fi
if [ -n "$password" ]; then export PGPASSWORD="$password"; fi
if [ -n "$sslrootcert" ]; then fs_expand "$sslrootcert"; export PGSSLROOTCERT="$fs_path"; fi
if [ -n "$sslcert" ]; then fs_expand "$sslcert"; export PGSSLCERT="$fs_path"; fi
if [ -n "$sslkey" ]; then fs_expand "$sslkey"; export PGSSLKEY="$fs_path"; fi
CDPATH='' cd / || exit 1
`

export function pgValues(args: PostgresqlLogin): Record<(typeof pgVars)[number], ScriptValue> {
  const { login_host: host = '', login_unix_socket: socket } = args
  return {
    host: isLocal(args) && socket !== undefined ? socket : host,
    port: `${args.login_port}`,
    user: args.login_user,
    password: args.login_password ?? '',
    database: args.login_db ?? args.maintenance_db ?? 'postgres',
    sslmode: args.ssl_mode,
    sslrootcert: args.ca_cert ?? '',
    sslcert: args.ssl_cert ?? '',
    sslkey: args.ssl_key ?? '',
  }
}

const isLocal = ({ login_host: host }: PostgresqlLogin) => host === undefined || host === 'localhost'

const psqlOptions =
  '--no-psqlrc --no-password --quiet --tuples-only --no-align --set=ON_ERROR_STOP=1 --set=VERBOSITY=terse'

const queryScript = shellScript(
  'ask-postgresql',
  'probe',
  [...pgVars, 'local'],
  `${loginPg}command -v psql >/dev/null 2>&1 || { echo 'no client'; exit 0; }
{ cmd_output=$(psql ${psqlOptions} 2>&1 >&3); code=$?; } 3>&1
[ "$code" -ne 0 ] || exit 0
case $code/$cmd_output in
  2/*' database '*' does not exist'*) echo 'no database'; exit 0 ;;
  2/*'Is the server '* | 2/*'the database system is '*)
    [ "$local" != yes ] || { printf 'no server %s\\n' "$cmd_output" | tr '\\n' ' '; exit 0; } ;;
esac
printf '%s\\n' "$cmd_output" >&2
exit 1`,
)

const runScript = shellScript(
  'run-postgresql',
  'apply',
  pgVars,
  `${loginPg}command -v psql >/dev/null 2>&1 || { echo 'psql is not installed on this host' >&2; exit 1; }
psql ${psqlOptions}`,
)

const setRoleStatements = ({ session_role: role }: PostgresqlLogin) =>
  role === undefined ? [] : [`SET ROLE ${pgName(role)};`]

/** Runs read-only input through psql and returns its stdout, or the reason the database is unavailable. */
export async function queryPsql(
  host: ProbeHost,
  args: PostgresqlLogin,
  input: readonly string[],
): Promise<string | Unavailable> {
  const values = { ...pgValues(args), local: yesNo(isLocal(args)) }
  const { stdout } = await host.query(
    queryScript(values, { stdin: [...setRoleStatements(args), ...input, ''].join('\n') }),
  )
  const text = stdout.toString('utf8')
  const [, why, message = ''] = /^no (client|database|server)\b ?(.*)$/s.exec(text) ?? []
  if (why === 'client') return { missing: 'command:psql', message: 'psql is not installed on this host' }
  if (why === 'database')
    return { missing: `database:${args.login_db}`, message: `the database ${args.login_db} does not exist` }
  if (why === 'server')
    return {
      missing: 'unit:postgresql.service',
      message: `the database server does not answer: ${message.trim()}`,
    }
  return text
}

export async function runPsql(
  host: ApplyHost,
  args: PostgresqlLogin,
  input: readonly string[],
  action: string,
): Promise<string> {
  const stdin = [...setRoleStatements(args), ...input, ''].join('\n')
  const script = runScript(pgValues(args), { stdin, timeoutMs: 60 * 60_000 })
  return (await mustRun(host, script, action)).stdout.toString('utf8')
}

/** Wraps a query so that it returns its rows as one JSON array. */
const asJson = (query: string) =>
  `SELECT coalesce(json_agg(row_to_json(tsplay)), '[]')::text FROM (${query}) AS tsplay;`

/** The PostgreSQL client. Each query is a SELECT without a semicolon, or a psql backslash command. */
export const postgresqlClient: Client<PostgresqlLogin> = {
  async query(host, args, queries) {
    const mark = `tsplay ${randomBytes(12).toString('hex')}`
    const input = queries.flatMap((one) => (one.startsWith('\\') ? [one] : [asJson(one), `\\echo ${mark}`]))
    const result = await queryPsql(host, args, input)
    if (typeof result !== 'string') return result
    return result.split(`${mark}\n`).slice(0, -1).map(rowsIn)
  },
  async run(host, args, statements, action) {
    await runPsql(
      host,
      args,
      statements.map((one) => `${one};`),
      action,
    )
  },
}

/** Parses the output of json_agg, which can span several lines. */
function rowsIn(text: string): Row[] {
  return readJson('psql', text) as Row[]
}

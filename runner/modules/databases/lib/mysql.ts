import { randomBytes } from 'node:crypto'
import { z } from 'zod'
import { expandHome } from '../../files/lib/fragments.js'
import { type ApplyHost, ModuleFailure, type ProbeHost } from '../../kit/module.js'
import { mustRun } from '../../kit/outcome.js'
import { bool, int, name, path, port, reveal, secretLine } from '../../kit/schema.js'
import { type ScriptValue, shellScript, yesNo } from '../../kit/script.js'
import { joinWords } from '../../kit/shell-words.js'
import type { Client, Row, Unavailable } from './define.js'

const defaultConfig = '~/.my.cnf'

/** The login arguments shared by all MySQL and MariaDB modules. */
export const mysqlLogin = {
  login_user: name
    .optional()
    .describe('User to log in as. Default: as in `config_file`, else the user of the task.'),
  login_password: secretLine.optional().describe('Password of `login_user`.'),
  login_host: name.default('localhost').describe('Host of the server. `localhost` uses the socket.'),
  login_port: port.default(3306).describe('Port of the server, if `login_host` is another host.'),
  login_unix_socket: path.optional().describe('Socket of the server.'),
  config_file: z
    .union([path, z.literal('')])
    .default(defaultConfig)
    .describe('Option file with user and password. Empty: none is read.'),
  connect_timeout: int.default(30).describe('Time limit for the connection, in seconds.'),
  ca_cert: path.optional().describe('Certificate authority of the server.'),
  client_cert: path.optional().describe('Client certificate.'),
  client_key: path.optional().describe('Key of the client certificate.'),
  check_hostname: bool.optional().describe('Verify the certificate of the server, with its host name.'),
}

export const mysqlAliases = { ssl_ca: 'ca_cert', ssl_cert: 'client_cert', ssl_key: 'client_key' }

const login = z.object(mysqlLogin)
export type MysqlLogin = z.output<typeof login>

/** Quotes a string as an SQL literal. Assumes the SQL mode set by `resetSqlMode`. */
export const mysqlText = (value: string) => `'${value.replaceAll('\\', '\\\\').replaceAll("'", "''")}'`

export const mysqlName = (value: string) => `\`${value.replaceAll('`', '``')}\``

/** The variables of scripts that call a MySQL client program. */
export const mysqlVars = ['own', 'config', 'settings', 'options', 'verify'] as const

/**
 * Defines the shell function `mysql_call PROGRAM WORD…`, which runs a program with the login options. The password is never
 * passed as an argument or in the environment. It is appended to the option file's content, which the program reads from a pipe.
 */
export const callMysql = `${expandHome}PATH=$PATH:/usr/local/bin:/usr/local/mysql/bin
mysql_call() {
  mysql_program=$1
  shift
  eval "set -- $options \\"\\$@\\""
  if [ "$verify" = yes ]; then
    case $("$mysql_program" --version) in
      *MariaDB*) set -- --ssl-verify-server-cert "$@" ;;
      *) set -- --ssl-mode=VERIFY_IDENTITY "$@" ;;
    esac
  fi
  if [ "$own" != yes ]; then
    "$mysql_program" "$@"
    return
  fi
  fs_expand "$config"
  mysql_file=''
  if [ -n "$fs_path" ] && [ -e "$fs_path" ]; then mysql_file=$(cat -- "$fs_path") || return 1; fi
  "$mysql_program" --defaults-file=/dev/fd/3 "$@" 3<<EOF
$mysql_file
[client]
$settings
EOF
}
`

type Login = Omit<MysqlLogin, 'connect_timeout'> & { readonly connect_timeout?: number | undefined }

export function mysqlValues(args: Login): Record<(typeof mysqlVars)[number], ScriptValue> {
  const { login_password: password, config_file: config } = args
  const loginOptions = {
    user: args.login_user,
    socket: args.login_unix_socket,
    host: args.login_unix_socket === undefined ? args.login_host : undefined,
    port: args.login_host === 'localhost' ? undefined : args.login_port,
    'connect-timeout': args.connect_timeout,
    'ssl-ca': args.ca_cert,
    'ssl-cert': args.client_cert,
    'ssl-key': args.client_key,
  }
  const given = Object.entries(loginOptions).flatMap(([key, value]) =>
    value === undefined ? [] : [`--${key}=${value}`],
  )
  return {
    own: yesNo(password !== undefined || config !== defaultConfig),
    config,
    settings: password === undefined ? '' : `password="${reveal(password).replace(/[\\"]/g, '\\$&')}"`,
    options: joinWords(given),
    verify: yesNo(args.check_hostname ?? false),
  }
}

/** Shell code that sets `mysql_client`. */
const findClient = `mysql_client=$(command -v mariadb || command -v mysql) ||
  { echo 'neither mariadb nor mysql is installed on this host' >&2; exit 1; }
`
/** Defines a shell filter that removes the echoed statement from client errors, because it may contain a password. */
const quietErrors = `mysql_quiet() { sed '/^--------------$/,/^--------------$/d'; }
`
const clientOptions = '--xml --binary-mode --default-character-set=utf8mb4'

// A stopped server and a user without grants are valid probe results, not errors.
const queryScript = shellScript(
  'ask-mysql',
  'probe',
  [...mysqlVars, 'local'],
  `${callMysql}${quietErrors}mysql_client=$(command -v mariadb || command -v mysql) || { printf '\\n=== no client\\n'; exit 0; }
{ cmd_output=$(mysql_call "$mysql_client" ${clientOptions} 2>&1 >&4); code=$?; } 4>&1
cmd_output=$(printf '%s\\n' "$cmd_output" | mysql_quiet)
[ "$code" -ne 0 ] || exit 0
case $cmd_output in
  *'ERROR 1141 '*) exit 0 ;;
  *'ERROR 2002 '* | *'ERROR 2003 '*) [ "$local" != yes ] || { printf '\\n=== %s\\n' "$cmd_output"; exit 0; } ;;
esac
printf '%s\\n' "$cmd_output" >&2
exit 1`,
)

const runScript = shellScript(
  'run-mysql',
  'apply',
  mysqlVars,
  `${callMysql}${quietErrors}${findClient}{ cmd_output=$(mysql_call "$mysql_client" ${clientOptions} 2>&1 >&4); code=$?; } 4>&1
printf '%s\\n' "$cmd_output" | mysql_quiet >&2
exit "$code"`,
)

/**
 * Formats statements as client input. Each is sent to the server verbatim, including any semicolons. `--binary-mode` disables
 * the client's own commands.
 */
function mysqlInput(statements: readonly string[]): string {
  // The client truncates the delimiter to 15 characters.
  const end = `;;${randomBytes(6).toString('hex')}`
  return `DELIMITER ${end}\n${statements.map((one) => `${one}\n${end}\n`).join('')}`
}

/** Resets the SQL mode so that literals are parsed the same way on every server. */
const resetSqlMode = "SET SESSION sql_mode = ''"

const entities: Readonly<Record<string, string>> = { lt: '<', gt: '>', amp: '&', quot: '"' }
const decodeEntities = (text: string) =>
  text.replace(/&(lt|gt|amp|quot);/g, (_, name: string) => entities[name]!)

/** Parses the client's XML output into result sets. */
function readMysql(xml: string): Row[][] {
  return [...xml.matchAll(/<resultset[^>]*>(.*?)<\/resultset>/gs)].map(([, rows = '']) =>
    [...rows.matchAll(/<row>(.*?)<\/row>/gs)].map(([, fields = '']) =>
      Object.fromEntries(
        [...fields.matchAll(/<field name="([^"]*)"(?: xsi:nil="true" \/>|>(.*?)<\/field>)/gs)].map(
          ([, key = '', value]) => [decodeEntities(key), value === undefined ? null : decodeEntities(value)],
        ),
      ),
    ),
  )
}

/** Runs the statements in one session and returns their results, or the reason the database is unavailable. */
export async function queryMysql(
  host: ProbeHost,
  args: MysqlLogin,
  statements: readonly string[],
): Promise<Row[][] | Unavailable> {
  const unavailable = await checkPort(host, args)
  if (unavailable) return unavailable
  const local = yesNo(args.login_host === 'localhost' || args.login_unix_socket !== undefined)
  const values = { ...mysqlValues(args), local }
  const { stdout } = await host.query(queryScript(values, { stdin: mysqlInput(statements) }))
  const text = stdout.toString('utf8')
  const at = text.lastIndexOf('\n=== ')
  if (at < 0 || text.trimEnd().endsWith('</resultset>')) return readMysql(text)
  const message = text.slice(at + 5).trim()
  return message === 'no client'
    ? { missing: 'command:mysql', message: 'neither mariadb nor mysql is installed on this host' }
    : { missing: 'unit:mysql.service', message: `the database server does not answer: ${message}` }
}

export async function runMysql(
  host: ApplyHost,
  args: MysqlLogin,
  statements: readonly string[],
  action: string,
): Promise<Row[][]> {
  await checkPort(host, args)
  const script = runScript(mysqlValues(args), { stdin: mysqlInput(statements), timeoutMs: 60 * 60_000 })
  return readMysql((await mustRun(host, script, action)).stdout.toString('utf8'))
}

/** The client for MySQL and MariaDB. */
export const mysqlClient: Client<MysqlLogin> = {
  query: (host, args, statements) => queryMysql(host, args, [resetSqlMode, ...statements]),
  async run(host, args, statements, action) {
    await runMysql(host, args, [resetSqlMode, ...statements], action)
  },
}

/** Verifies the server's port. The client ignores the port for `localhost`, and the socket may belong to another server. */
async function checkPort(host: ProbeHost, args: MysqlLogin): Promise<Unavailable | undefined> {
  if (args.login_host !== 'localhost' || args.login_unix_socket !== undefined || args.login_port === 3306)
    return undefined
  const result = await queryMysql(host, { ...args, login_port: 3306 }, ['SELECT @@port AS port'])
  if (!Array.isArray(result)) return result
  const port = Number(result[0]?.[0]?.port)
  if (port === args.login_port) return undefined
  throw new ModuleFailure(
    `login_port is ${args.login_port}, but the socket of localhost leads to the server with port ${port}`,
    {},
    'set login_host: 127.0.0.1, or login_unix_socket',
  )
}

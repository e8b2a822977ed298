import { z } from 'zod'
import { creation, destruction } from '../../changes.js'
import { mustRun, outputFields } from '../kit/outcome.js'
import { bool, name, path, text, textList } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { isCommand, joinWords, splitShellWords } from '../kit/shell-words.js'
import { defineDatabaseModule, type Plan } from './lib/define.js'
import { compressionFunctions } from './lib/dump-files.js'
import {
  callMysql,
  mysqlAliases,
  mysqlClient,
  mysqlLogin,
  mysqlName,
  mysqlText,
  mysqlValues,
  mysqlVars,
} from './lib/mysql.js'

const args = z
  .strictObject({
    name: textList
      .refine((list) => list.every((one) => !/^$|[\n\r]/.test(one)), 'must be names')
      .describe('Databases. `all`: every database, with `dump` and `import`.'),
    state: z
      .enum(['present', 'absent', 'dump', 'import'])
      .default('present')
      .describe('`dump` writes the databases to `target`, and `import` reads them from it, in every run.'),
    encoding: text.default('').describe('Character set of a new database.'),
    collation: text.default('').describe('Collation of a new database.'),
    target: path
      .optional()
      .describe('File on the host for `dump` and `import`. Compressed if it ends in .gz, .bz2, .xz or .zst.'),
    force: bool.default(false).describe('Continue after errors in a dump or an import.'),
    single_transaction: bool.default(false).describe('Dump in one transaction.'),
    quick: bool.default(true).describe('Dump large tables row by row.'),
    ignore_tables: textList.default([]).describe('Tables that are not dumped, as `database.table`.'),
    hex_blob: bool.default(false).describe('Dump binary columns in hexadecimal.'),
    skip_lock_tables: bool.default(false).describe('Dump without locks.'),
    dump_extra_args: name
      .refine(isCommand, 'must be words')
      .optional()
      .describe('More options for the program that dumps.'),
    ...mysqlLogin,
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    const isTransfer = value.state === 'dump' || value.state === 'import'
    if (isTransfer && value.target === undefined) issue(`is required with state: ${value.state}`, 'target')
    if (!isTransfer && value.name.includes('all')) issue('all needs state: dump or import', 'name')
    if (value.state === 'import' && value.name.length > 1)
      issue('must be one database with state: import', 'name')
  })

type Args = z.output<typeof args>

interface State {
  readonly found: ReadonlySet<string>
}

const transferScript = shellScript(
  'move-mysql',
  'apply',
  [...mysqlVars, 'target', 'state', 'words'],
  `${callMysql}${compressionFunctions}fs_expand "$target"
target=$fs_path
eval "set -- $words"
if [ "$state" = import ]; then
  mysql_client=$(command -v mariadb || command -v mysql) || { echo 'mysql is not installed on this host' >&2; exit 1; }
  [ -r "$target" ] || { printf '%s\\n' "$target does not exist, or cannot be read" >&2; exit 1; }
  unpacked "$target" mysql_call "$mysql_client" "$@"
else
  mysql_client=$(command -v mariadb-dump || command -v mysqldump) ||
    { echo 'mysqldump is not installed on this host' >&2; exit 1; }
  packed "$target" mysql_call "$mysql_client" "$@"
fi`,
)

/** Manages MySQL and MariaDB databases. */
export const mysqlDb = defineDatabaseModule({
  name: 'mysql_db',
  doc: {
    summary: 'Create, remove, dump and import databases of MySQL and MariaDB',
    description: 'The host needs the client `mariadb` or `mysql`, and no Python.',
    examples: [
      '- name: Create the database\n  mysql_db: { name: shop, encoding: utf8mb4 }',
      '- name: Dump all databases\n  mysql_db: { name: all, state: dump, target: /var/backups/all.sql.gz }',
    ],
  },
  args: args as z.ZodType<Args>,
  aliases: { ...mysqlAliases, db: 'name' },
  client: mysqlClient,
  title: ({ name: names, state, target }) =>
    ({
      present: `create the database ${names.join(', ')}`,
      absent: `remove the database ${names.join(', ')}`,
      dump: `dump ${names.join(', ')} to ${target}`,
      import: `import ${target} to ${names.join(', ')}`,
    })[state],
  queries: ({ name: names }) => [
    `SELECT SCHEMA_NAME AS name FROM information_schema.SCHEMATA WHERE SCHEMA_NAME IN (${names.map(mysqlText).join(', ')})`,
  ],
  read: (_args, [rows = []]): State => ({ found: new Set(rows.map((row) => String(row.name))) }),
  plan(args, { found }): Plan | undefined {
    const { name: names, state, encoding, collation } = args
    const exists = (one: string) => found.has(one)
    if (state === 'absent') {
      const toDrop = names.filter(exists)
      if (toDrop.length === 0) return undefined
      return {
        summary: toDrop.map((one) => destruction(`the database ${one}`)),
        statements: toDrop.map((one) => `DROP DATABASE ${mysqlName(one)}`),
      }
    }
    const toCreate = state === 'dump' || names[0] === 'all' ? [] : names.filter((one) => !exists(one))
    const isTransfer = state !== 'present'
    if (toCreate.length === 0 && !isTransfer) return undefined
    const options = [
      encoding === '' ? '' : ` CHARACTER SET ${mysqlText(encoding)}`,
      collation === '' ? '' : ` COLLATE ${mysqlText(collation)}`,
    ].join('')
    return {
      summary: [
        ...toCreate.map((one) => creation(`the database ${one}`)),
        ...(isTransfer ? [`${state} ${state === 'dump' ? names.join(', ') : args.target}`] : []),
      ],
      statements: toCreate.map((one) => `CREATE DATABASE ${mysqlName(one)}${options}`),
      provides: [
        ...toCreate.map((one) => `database:${one}`),
        ...(state === 'dump' ? [`file:${args.target}`] : []),
      ],
    }
  },
  async apply(host, args, { statements }) {
    const { state, target = '' } = args
    const action = this.title(args)
    if (statements.length > 0) await mysqlClient.run(host, args, statements, action)
    if (state !== 'dump' && state !== 'import') return {}
    const words = joinWords(state === 'dump' ? dumpWords(args) : importWords(args))
    // The dump programs do not support --connect-timeout.
    const login = mysqlValues({ ...args, connect_timeout: undefined })
    const script = transferScript({ ...login, target, state, words })
    return {
      msg: outputFields(await mustRun(host, { ...script, timeoutMs: 24 * 60 * 60_000 }, action)).stdout,
    }
  },
  result: ({ name: names }) => ({ db: names.join(' '), db_list: names }),
})

const when = (condition: boolean, ...words: readonly string[]) => (condition ? words : [])
const charset = ({ encoding }: Args) => when(encoding !== '', `--default-character-set=${encoding}`)

const importWords = (args: Args): string[] => [
  ...charset(args),
  ...when(args.force, '--force'),
  ...when(args.name[0] !== 'all', '--one-database', '--', args.name[0]!),
]

const dumpWords = (args: Args): string[] => [
  ...charset(args),
  ...when(args.force, '--force'),
  ...when(args.single_transaction, '--single-transaction'),
  args.quick ? '--quick' : '--skip-quick',
  ...args.ignore_tables.map((one) => `--ignore-table=${one}`),
  ...when(args.hex_blob, '--hex-blob'),
  ...when(args.skip_lock_tables, '--skip-lock-tables'),
  ...splitShellWords(args.dump_extra_args ?? ''),
  ...(args.name[0] === 'all'
    ? ['--all-databases']
    : [...when(args.name.length > 1, '--databases'), '--', ...args.name]),
]

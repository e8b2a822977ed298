import { z } from 'zod'
import { creation, destruction } from '../../changes.js'
import type { ResultFields } from '../kit/module.js'
import { ModuleFailure } from '../kit/module.js'
import { mustRun, outputFields } from '../kit/outcome.js'
import { bool, int, name, path, text } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { isCommand, joinWords, splitShellWords } from '../kit/shell-words.js'
import { defineDatabaseModule, type Plan, type Row } from './lib/define.js'
import { compressionFunctions } from './lib/dump-files.js'
import {
  loginPg,
  pgName,
  pgText,
  pgValues,
  pgVars,
  postgresqlAliases,
  postgresqlClient,
  postgresqlLogin,
} from './lib/postgresql.js'

const options = name.refine(isCommand, 'must be words').optional()

const args = z
  .strictObject({
    name: name.describe('Database.'),
    state: z
      .enum(['present', 'absent', 'dump', 'restore'])
      .default('present')
      .describe('`dump` writes the database to `target`, and `restore` reads it from there, in every run.'),
    owner: name.optional().describe('Role that owns the database.'),
    template: name.optional().describe('Database to copy for a new one.'),
    encoding: name.optional().describe('Encoding of a new database.'),
    lc_collate: name.optional().describe('Collation of a new database.'),
    lc_ctype: name.optional().describe('Character classes of a new database.'),
    conn_limit: int.optional().describe('Largest number of connections. -1: no limit.'),
    tablespace: name.optional().describe('Tablespace.'),
    comment: text.optional().describe('Comment.'),
    force: bool.default(false).describe('End the connections to a database before it is removed.'),
    maintenance_db: name.default('postgres').describe('Database to connect to.'),
    target: path
      .optional()
      .describe(
        'File on the host for `dump` and `restore`. The ending says the format: .sql, .sql.gz, .sql.bz2, .sql.xz, .pgc (custom), ' +
          '.tar or .dir.',
      ),
    target_opts: options.describe('More options for the program that dumps or restores.'),
    dump_extra_args: options.describe('More options for `pg_dump`.'),
    ...postgresqlLogin,
  })
  .superRefine((value, context) => {
    if ((value.state === 'dump' || value.state === 'restore') && value.target === undefined)
      context.addIssue({
        code: 'custom',
        message: `is required with state: ${value.state}`,
        path: ['target'],
      })
  })

type Args = z.output<typeof args>

interface State {
  readonly found: Row | undefined
}

const transferScript = shellScript(
  'move-postgresql',
  'apply',
  [...pgVars, 'target', 'program', 'words'],
  `${loginPg}${compressionFunctions}fs_expand "$target"
target=$fs_path
command -v "$program" >/dev/null 2>&1 || { printf '%s\\n' "$program is not installed on this host" >&2; exit 1; }
eval "set -- $words"
case $program/$target in
  pg_dump/*.dir) pg_dump "$@" --file="$target" ;;
  pg_dump/*) packed "$target" pg_dump "$@" ;;
  pg_restore/*) pg_restore --dbname="$database" "$@" -- "$target" ;;
  *) unpacked "$target" psql --no-psqlrc --no-password --quiet "$@" ;;
esac`,
)

/** Manages PostgreSQL databases. */
export const postgresqlDb = defineDatabaseModule({
  name: 'postgresql_db',
  doc: {
    summary: 'Create, remove, dump and restore databases of PostgreSQL',
    description:
      'The host needs `psql`, and no Python. A local server usually lets only the user `postgres` in: set `become_user`.',
    examples: [
      '- name: Create the database\n  postgresql_db: { name: shop, owner: shop }\n  become_user: postgres',
      '- name: Dump the database\n  postgresql_db: { name: shop, state: dump, target: /var/backups/shop.sql.gz }\n  become_user: postgres',
    ],
  },
  args: args as z.ZodType<Args>,
  aliases: { ...postgresqlAliases, db: 'name' },
  client: postgresqlClient,
  title: (args) => titleOf(args),
  queries: ({ name: db, encoding = '' }) => [
    `SELECT pg_get_userbyid(datdba) AS owner, pg_encoding_to_char(encoding) AS encoding, encoding = pg_char_to_encoding(${pgText(encoding)}) AS same_encoding, datcollate AS lc_collate, datctype AS lc_ctype, datconnlimit AS conn_limit, spcname AS tablespace, coalesce(shobj_description(d.oid, 'pg_database'), '') AS comment, current_setting('server_version_num')::int AS version FROM pg_database d JOIN pg_tablespace t ON t.oid = d.dattablespace WHERE datname = ${pgText(db)}`,
  ],
  read: (_args, [rows = []]): State => ({ found: rows[0] }),
  plan(args, { found }): Plan | undefined {
    const { name: db, state } = args
    if (state === 'dump' || state === 'restore')
      return {
        summary: [titleOf(args)],
        statements: [],
        ...(found ? {} : { requires: [`database:${db}`] }),
        ...(state === 'dump' ? { provides: [`file:${args.target}`] } : {}),
      }
    if (state === 'absent')
      return (
        found && { summary: [destruction(`the database ${db}`)], statements: dropStatements(args, found) }
      )
    if (!found)
      return {
        summary: [creation(`the database ${db}`)],
        statements: createStatements(args),
        provides: [`database:${db}`],
      }
    checkImmutable(args, found)
    const steps = changes(args, found)
    if (steps.length === 0) return undefined
    return { summary: steps.map(([phrase]) => phrase), statements: steps.map(([, statement]) => statement) }
  },
  async apply(host, args, { statements }): Promise<ResultFields> {
    if (statements.length > 0) {
      await postgresqlClient.run(host, args, statements, titleOf(args))
      return {}
    }
    const { target = '', state } = args
    const format = { pgc: 'custom', tar: 'tar', dir: 'directory' }[/\.(\w+)$/.exec(target)?.[1] ?? '']
    const program = state === 'dump' ? 'pg_dump' : format === undefined ? 'psql' : 'pg_restore'
    const words = joinWords([
      ...(format === undefined ? [] : [`--format=${format}`]),
      ...splitShellWords(args.target_opts ?? ''),
      ...(state === 'dump' ? splitShellWords(args.dump_extra_args ?? '') : []),
      ...roleOptions(program, args.session_role),
    ])
    const values = { ...pgValues({ ...args, login_db: args.name }), target, program, words }
    const script = transferScript(values, { timeoutMs: 24 * 60 * 60_000 })
    return { msg: outputFields(await mustRun(host, script, titleOf(args))).stdout }
  },
  result: ({ name: db }) => ({ db }),
})

function titleOf({ name: db, state, target }: Args): string {
  if (state === 'dump') return `dump the database ${db} to ${target}`
  if (state === 'restore') return `restore the database ${db} from ${target}`
  return `${state === 'present' ? 'create' : 'remove'} the database ${db}`
}

function createStatements(args: Args): string[] {
  const { owner, template, encoding, lc_collate, lc_ctype, tablespace, conn_limit, comment } = args
  const parts = [
    owner && `OWNER ${pgName(owner)}`,
    template && `TEMPLATE ${pgName(template)}`,
    encoding && `ENCODING ${pgText(encoding)}`,
    lc_collate && `LC_COLLATE ${pgText(lc_collate)}`,
    lc_ctype && `LC_CTYPE ${pgText(lc_ctype)}`,
    tablespace && `TABLESPACE ${pgName(tablespace)}`,
    conn_limit !== undefined && `CONNECTION LIMIT ${conn_limit}`,
  ]
  return [
    ['CREATE DATABASE', pgName(args.name), ...parts.filter(Boolean)].join(' '),
    ...(comment ? [commentOn(args.name, comment)] : []),
  ]
}

const commentOn = (db: string, comment: string) => `COMMENT ON DATABASE ${pgName(db)} IS ${pgText(comment)}`

function dropStatements({ name: db, force }: Args, { version }: Row): string[] {
  if (!force) return [`DROP DATABASE ${pgName(db)}`]
  if (Number(version) >= 130_000) return [`DROP DATABASE ${pgName(db)} WITH (FORCE)`]
  return [
    `ALTER DATABASE ${pgName(db)} ALLOW_CONNECTIONS false`,
    `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = ${pgText(db)} AND pid <> pg_backend_pid()`,
    `DROP DATABASE ${pgName(db)}`,
  ]
}

/** @throws ModuleFailure if the encoding or locale differs, because neither can be changed after creation */
function checkImmutable(args: Args, found: Row): void {
  const throwImmutableError = (what: string) => {
    const key = what as 'encoding' | 'lc_collate' | 'lc_ctype'
    throw new ModuleFailure(
      `the database ${args.name} has ${what} ${found[key]}, not ${args[key]}: it cannot be changed`,
      {},
      'dump the database, remove it, and restore it into a new one',
    )
  }
  if (args.encoding !== undefined && !found.same_encoding) throwImmutableError('encoding')
  for (const key of ['lc_collate', 'lc_ctype'] as const)
    if (args[key] !== undefined && args[key] !== found[key]) throwImmutableError(key)
}

function changes(args: Args, found: Row): (readonly [phrase: string, statement: string])[] {
  const { name: db, owner, conn_limit: limit, tablespace, comment } = args
  const alter = `ALTER DATABASE ${pgName(db)}`
  const matches = (key: string, value: unknown) => value === undefined || value === found[key]
  const phrase = (what: string, value: unknown) => `${what} ${found[what.replace(' ', '_')]} → ${value}`
  return [
    ...(matches('owner', owner)
      ? []
      : [[phrase('owner', owner), `${alter} OWNER TO ${pgName(owner!)}`] as const]),
    ...(matches('conn_limit', limit)
      ? []
      : [[phrase('conn limit', limit), `${alter} CONNECTION LIMIT ${limit}`] as const]),
    ...(matches('tablespace', tablespace)
      ? []
      : [[phrase('tablespace', tablespace), `${alter} SET TABLESPACE ${pgName(tablespace!)}`] as const]),
    ...(matches('comment', comment) ? [] : [[`set the comment of ${db}`, commentOn(db, comment!)] as const]),
  ]
}

function roleOptions(program: string, role: string | undefined): string[] {
  if (role === undefined) return []
  return program === 'psql' ? [`--command=SET ROLE ${pgName(role)}`, '--file=-'] : [`--role=${role}`]
}

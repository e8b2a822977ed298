import { z } from 'zod'
import { deletion } from '../../changes.js'
import { ModuleFailure } from '../kit/module.js'
import { bool, name, text } from '../kit/schema.js'
import { defineDatabaseModule, type Plan, type Row } from './lib/define.js'
import { pgName, pgText, postgresqlAliases, postgresqlClient, postgresqlLogin } from './lib/postgresql.js'

const args = z.strictObject({
  name: name.describe('Extension.'),
  login_db: name.describe('Database.'),
  state: z.enum(['present', 'absent']).default('present'),
  schema: name.optional().describe('Schema for the objects of a new extension.'),
  version: name.optional().describe('Version to install or update to, or `latest`.'),
  cascade: bool
    .default(false)
    .describe('Also install what the extension needs, or remove what depends on it.'),
  comment: text.optional().describe('Comment.'),
  ...postgresqlLogin,
})

type Args = z.output<typeof args>

interface State {
  readonly installed: Row | undefined
  readonly defaultVersion: string | undefined
  readonly versions: readonly string[]
}

/** Manages PostgreSQL extensions. */
export const postgresqlExt = defineDatabaseModule({
  name: 'postgresql_ext',
  doc: {
    summary: 'Manage extensions of PostgreSQL databases',
    description:
      'The host needs `psql`, and no Python. A local server usually lets only the user `postgres` in: set `become_user`.',
    examples: [
      '- name: Install the extension\n  postgresql_ext: { name: pg_trgm, login_db: shop }\n  become_user: postgres',
    ],
  },
  args: args as z.ZodType<Args>,
  aliases: { ...postgresqlAliases, ext: 'name', db: 'login_db' },
  client: postgresqlClient,
  title: ({ name: ext, login_db, state }) =>
    `${state === 'absent' ? 'remove' : 'install'} the extension ${ext} in ${login_db}`,
  queries: ({ name: ext }) => [
    `SELECT extversion AS version, coalesce(obj_description(oid, 'pg_extension'), '') AS comment FROM pg_extension WHERE extname = ${pgText(ext)}`,
    `SELECT default_version AS version FROM pg_available_extensions WHERE name = ${pgText(ext)}`,
    `SELECT version FROM pg_available_extension_versions WHERE name = ${pgText(ext)}`,
  ],
  read: (_args, [installed = [], defaultRows = [], versions = []]): State => ({
    installed: installed[0],
    defaultVersion: defaultRows[0]?.version as string | undefined,
    versions: versions.map(({ version }) => String(version)),
  }),
  plan(args, { installed, defaultVersion, versions }): Plan | undefined {
    const { name: ext, version, cascade, comment } = args
    const cascadeClause = cascade ? ' CASCADE' : ''
    if (args.state === 'absent')
      return (
        installed && {
          summary: [deletion(`the extension ${ext} in ${args.login_db}`)],
          statements: [`DROP EXTENSION ${pgName(ext)}${cascadeClause}`],
        }
      )
    const wanted = version === 'latest' ? defaultVersion : version
    if (!installed && (defaultVersion === undefined || (wanted !== undefined && !versions.includes(wanted))))
      throw new ModuleFailure(
        `the extension ${ext}${version === undefined ? '' : ` ${version}`} is not available on this host`,
        {},
        'many extensions have a package of their own, such as postgresql-contrib',
      )
    const versionLiteral = wanted === undefined || version === 'latest' ? '' : pgText(wanted)
    const steps = [
      ...(installed
        ? []
        : [
            [
              this.title(args),
              `CREATE EXTENSION ${pgName(ext)}${args.schema ? ` SCHEMA ${pgName(args.schema)}` : ''}${versionLiteral && ` VERSION ${versionLiteral}`}${cascadeClause}`,
            ],
          ]),
      ...(installed && wanted !== undefined && wanted !== installed.version
        ? [
            [
              `update the extension ${ext} from ${installed.version} to ${wanted}`,
              `ALTER EXTENSION ${pgName(ext)} UPDATE${versionLiteral && ` TO ${versionLiteral}`}`,
            ],
          ]
        : []),
      ...(comment === undefined || comment === installed?.comment
        ? []
        : [[`set the comment of ${ext}`, `COMMENT ON EXTENSION ${pgName(ext)} IS ${pgText(comment)}`]]),
    ]
    if (steps.length === 0) return undefined
    return { summary: steps.map(([phrase]) => phrase!), statements: steps.map(([, sql]) => sql!) }
  },
  result: ({ name: ext, login_db: db }, state) => ({
    ext,
    db,
    prev_version: state?.installed?.version ?? '',
  }),
})

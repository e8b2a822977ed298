import { z } from 'zod'
import { sumBy } from '../../sum.js'
import { bool, name, textList } from '../kit/schema.js'
import { pgName, pgText, postgresqlAliases, postgresqlLogin, queryPsql, runPsql } from './lib/postgresql.js'
import { outputFormat, readResult, readStatement } from './lib/postgresql-statement.js'
import { defineQueryModule, queryArgs, type Results, rejectMixedArgs } from './lib/queries.js'

const args = z
  .strictObject({
    ...queryArgs,
    login_db: name.optional().describe('Database to use.'),
    autocommit: bool.default(false).describe('Run each statement by itself, not all in one transaction.'),
    search_path: textList.default([]).describe('Schemas in which names are looked up.'),
    ...postgresqlLogin,
  })
  .superRefine(rejectMixedArgs)

type Args = z.output<typeof args>

function literal(value: unknown): string {
  if (value === null || value === undefined) return 'NULL'
  if (typeof value === 'number' || typeof value === 'boolean') return `${value}`
  if (Array.isArray(value)) return pgText(`{${value.map((one) => JSON.stringify(one)).join(',')}}`)
  return pgText(typeof value === 'string' ? value : JSON.stringify(value))
}

/** Hex-encodes a statement so that psql sends it verbatim, without interpreting backslash commands or variables. */
const encodeStatement = (statement: string) =>
  `SELECT convert_from(decode('${Buffer.from(statement).toString('hex')}', 'hex'), 'UTF8') \\gexec`

const start = 'tsplay: start of a statement'
const end = 'tsplay: end of a statement'

function session(args: Args, statements: readonly string[]): string[] {
  const path = args.search_path.map((one) => pgName(one.trim())).join(', ')
  return [
    ...(path === '' ? [] : [`SET search_path TO ${path};`]),
    ...(args.autocommit ? [] : ['BEGIN;']),
    ...outputFormat,
    '\\set QUIET off',
    ...statements
      .map(readStatement)
      .flatMap(({ before, sql }) => [
        ...(before === '' ? [] : [encodeStatement(before)]),
        `\\echo '${start}'`,
        encodeStatement(sql),
        `\\echo '${end}'`,
      ]),
    '\\set QUIET on',
    ...(args.autocommit ? [] : ['COMMIT;']),
  ]
}

function resultsOf({ query }: Args, statements: readonly string[], printed: string): Results {
  const outputs = printed.split(`${end}\n`).slice(0, -1)
  const results = outputs.map((output, at) => resultOf(statements[at]!, output))
  const last = results.at(-1)
  return {
    changed: results.some(({ changed }) => changed),
    query: query.at(-1),
    query_list: query,
    query_result: last?.rows ?? {},
    query_all_results: results.map(({ rows }) => rows),
    rowcount: sumBy(results, ({ count }) => count),
    statusmessage: last?.status ?? '',
  }
}

/** Returns the rows and the command tag of a statement, and whether it changed anything. */
function resultOf(statement: string, output: string) {
  const { rows, status } = readResult(readStatement(statement), output.split(`${start}\n`).at(-1)!)
  const count = Number(/ (\d+)$/.exec(status)?.[1] ?? rows.length)
  const changed = !/SELECT|SHOW/.test(status) && (!/INSERT|UPDATE|DELETE|MERGE/.test(status) || count > 0)
  return { rows: rows.length > 0 ? rows : {}, status, count, changed }
}

/** Runs user-supplied SQL in PostgreSQL. */
export const postgresqlQuery = defineQueryModule({
  name: 'postgresql_query',
  doc: {
    summary: 'Run SQL statements in PostgreSQL',
    description:
      'Statements that only read are also run in check mode. `query_result` has the rows of the last statement. For ' +
      '`EXPLAIN`, `CALL` and a `WITH` that writes, their values are text. The host needs ' +
      '`psql`, and no Python. A local server usually lets only the user `postgres` in: set `become_user`.',
    examples: [
      '- name: Count the orders\n  postgresql_query: { login_db: shop, query: "SELECT count(*) AS orders FROM orders" }\n  become_user: postgres\n  register: counted',
    ],
  },
  args: args as z.ZodType<Args>,
  aliases: { ...postgresqlAliases, db: 'login_db' },
  dialect: 'postgresql',
  literal,
  async read(host, values, statements) {
    const result = await queryPsql(host, values, session(values, statements))
    return typeof result === 'string' ? resultsOf(values, statements, result) : result
  },
  run: async (host, values, statements) =>
    resultsOf(values, statements, await runPsql(host, values, session(values, statements), 'run the query')),
})

import { randomBytes } from 'node:crypto'
import { z } from 'zod'
import { bool, name, text, withoutNul } from '../kit/schema.js'
import { isUnavailable, type Row } from './lib/define.js'
import { mysqlAliases, mysqlLogin, mysqlName, mysqlText, queryMysql, runMysql } from './lib/mysql.js'
import { defineQueryModule, queryArgs, type Results, rejectMixedArgs } from './lib/queries.js'
import { maskSql } from './lib/sql-text.js'

const args = z
  .strictObject({
    ...queryArgs,
    login_db: name.optional().describe('Database to use.'),
    single_transaction: bool.default(false).describe('Run all statements in one transaction.'),
    session_vars: withoutNul(z.record(z.string().regex(/^\w+$/, 'is not a variable'), text))
      .optional()
      .describe('Variables to set for the session.'),
    ...mysqlLogin,
  })
  .superRefine(rejectMixedArgs)

type Args = z.output<typeof args>

function literal(value: unknown): string {
  if (value === null || value === undefined) return 'NULL'
  if (typeof value === 'number' || typeof value === 'boolean') return `${Number(value)}`
  if (Array.isArray(value)) return `(${value.map(literal).join(', ')})`
  return mysqlText(typeof value === 'string' ? value : JSON.stringify(value))
}

/** Returns the session's statements. Each user statement is followed by a row count query whose column is named `mark`. */
function session(args: Args, statements: readonly string[], mark: string): string[] {
  return [
    ...(args.login_db === undefined ? [] : [`USE ${mysqlName(args.login_db)}`]),
    ...Object.entries(args.session_vars ?? {}).map(
      ([key, value]) => `SET SESSION ${key} = ${sessionValue(value)}`,
    ),
    ...(args.single_transaction ? ['START TRANSACTION'] : []),
    ...statements.flatMap((statement) => [statement, `SELECT ROW_COUNT() AS ${mark}`]),
    ...(args.single_transaction ? ['COMMIT'] : []),
  ]
}

const sessionValue = (text: string) => (/^-?\d+(\.\d+)?$/.test(text) ? text : mysqlText(text))

/** Converts numeric strings to numbers, because the client returns every value as text. */
const coerceNumber = (value: unknown) =>
  typeof value === 'string' && /^-?(?:0|[1-9]\d{0,14})(?:\.\d*[1-9])?$/.test(value) ? Number(value) : value

/** Builds the result. `executed_queries` lists the statements without their arguments, which may be secret. */
function resultsOf(
  { query: executed_queries }: Args,
  statements: readonly string[],
  resultSets: readonly Row[][],
  mark: string,
): Results {
  const rows: Row[][] = [[]]
  const counts: number[] = []
  for (const resultSet of resultSets) {
    const [first] = resultSet
    if (first && mark in first) {
      const count = Number(first[mark])
      counts.push(count < 0 ? rows.at(-1)!.length : count)
      rows.push([])
    } else
      rows[rows.length - 1] = resultSet.map((row) =>
        Object.fromEntries(Object.entries(row).map(([k, v]) => [k, coerceNumber(v)])),
      )
  }
  const changed = statements.some((statement, at) => {
    const start = maskSql(statement, 'mysql').trimStart().slice(0, 8)
    return (
      /CREATE|DROP|ALTER|RENAME|TRUNCATE/i.test(start) ||
      (/INSERT|UPDATE|DELETE|REPLACE/i.test(start) && counts[at]! > 0)
    )
  })
  return { changed, executed_queries, query_result: rows.slice(0, -1), rowcount: counts }
}

const newMark = () => `tsplay_${randomBytes(8).toString('hex')}`

/** Runs user-supplied SQL in MySQL or MariaDB. */
export const mysqlQuery = defineQueryModule({
  name: 'mysql_query',
  doc: {
    summary: 'Run SQL statements in MySQL and MariaDB',
    description:
      'Statements that only read are also run in check mode. `query_result` has a list of rows for each statement, and `rowcount` the ' +
      'number of rows. The host needs the client `mariadb` or `mysql`, and no Python.',
    examples: [
      '- name: Count the orders\n  mysql_query: { login_db: shop, query: "SELECT count(*) AS orders FROM orders" }\n  register: counted',
    ],
  },
  args: args as z.ZodType<Args>,
  aliases: mysqlAliases,
  dialect: 'mysql',
  literal,
  async read(host, values, statements) {
    const mark = newMark()
    const result = await queryMysql(host, values, session(values, statements, mark))
    return isUnavailable(result) ? result : resultsOf(values, statements, result, mark)
  },
  async run(host, values, statements) {
    const mark = newMark()
    const result = await runMysql(host, values, session(values, statements, mark), 'run the query')
    return resultsOf(values, statements, result, mark)
  },
})

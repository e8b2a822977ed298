import { z } from 'zod'
import { ModuleFailure } from '../kit/module.js'
import { name, text } from '../kit/schema.js'
import { defineDatabaseModule, type Plan } from './lib/define.js'
import { mysqlAliases, mysqlClient, mysqlLogin, mysqlText } from './lib/mysql.js'

const args = z.strictObject({
  variable: name
    .refine((v) => /^[0-9A-Za-z_.]+$/.test(v), 'is not a variable')
    .describe('Variable of the server.'),
  value: text
    .or(z.boolean().transform((v) => (v ? 'ON' : 'OFF')))
    .optional()
    .describe('Value to set. Without it, the task returns the value as `msg`.'),
  mode: z
    .enum(['global', 'persist', 'persist_only'])
    .default('global')
    .describe(
      '`persist` keeps the value after a restart; `persist_only` sets it for the next start. MySQL 8 only.',
    ),
  ...mysqlLogin,
})

type Args = z.output<typeof args>

interface State {
  readonly value: string | undefined
  /** The persisted value, or undefined if there is none. */
  readonly persisted: string | undefined
}

const isNumber = (value: string) => /^-?\d+(\.\d+)?$/.test(value)

/** Normalizes a value for comparison: ON becomes 1, and 3.0 becomes 3. */
function normalize(value: string | undefined): string | undefined {
  if (value === undefined) return undefined
  if (/^(on|off)$/i.test(value)) return /^on$/i.test(value) ? '1' : '0'
  return isNumber(value) ? `${Number(value)}` : value
}

/** Manages the variables of a MySQL or MariaDB server. */
export const mysqlVariables = defineDatabaseModule({
  name: 'mysql_variables',
  doc: {
    summary: 'Set variables of a MySQL or MariaDB server',
    description: 'The host needs the client `mariadb` or `mysql`, and no Python.',
    examples: [
      '- name: Allow more connections\n  mysql_variables: { variable: max_connections, value: 300 }',
    ],
  },
  args: args as z.ZodType<Args>,
  aliases: mysqlAliases,
  client: mysqlClient,
  title: ({ variable, value }) => (value === undefined ? `read ${variable}` : `set ${variable} to ${value}`),
  queries: ({ variable, mode }) => [
    `SHOW GLOBAL VARIABLES WHERE Variable_name = ${mysqlText(variable)}`,
    ...(mode === 'global'
      ? []
      : [
          `SELECT VARIABLE_VALUE AS value FROM performance_schema.persisted_variables WHERE VARIABLE_NAME = ${mysqlText(variable)}`,
        ]),
  ],
  read: (_args, [current = [], persisted = []]): State => ({
    value: current[0] && String(current[0].Value ?? ''),
    persisted: persisted[0] && String(persisted[0].value ?? ''),
  }),
  plan({ variable, value, mode }, state): Plan | undefined {
    if (state.value === undefined) throw new ModuleFailure(`the server has no variable ${variable}`)
    if (value === undefined) return undefined
    const isSet = mode === 'persist_only' || normalize(value) === normalize(state.value)
    const isPersisted = mode === 'global' || normalize(value) === normalize(state.persisted)
    if (isSet && isPersisted) return undefined
    return {
      summary: [
        `set ${variable} to ${value}, was ${mode === 'persist_only' ? (state.persisted ?? 'unset') : state.value}`,
      ],
      statements: [`SET ${mode.toUpperCase()} ${variable} = ${isNumber(value) ? value : mysqlText(value)}`],
    }
  },
  result: ({ value }, state) =>
    value === undefined && state?.value !== undefined ? { msg: state.value } : {},
})

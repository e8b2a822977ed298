import { z } from 'zod'
import {
  type ApplyHost,
  defineModule,
  type Module,
  ModuleFailure,
  type ProbeHost,
  type ResultFields,
} from '../../kit/module.js'
import { text, withoutNul } from '../../kit/schema.js'
import { isUnavailable, type Unavailable, unavailable, withRedactedErrors } from './define.js'
import { type Dialect, maskSql } from './sql-text.js'

/** The arguments shared by modules that run user-supplied SQL. */
export const queryArgs = {
  query: z
    .union([text.transform((v) => [v]), z.array(text)])
    .refine((list) => list.length > 0 && list.every((one) => one.trim() !== ''), 'must have a statement')
    .describe('One SQL statement, or a list of them.'),
  positional_args: withoutNul(z.array(z.unknown()))
    .optional()
    .describe('Values for each `%s` in the statements, in order.'),
  named_args: withoutNul(z.record(z.string(), z.unknown()))
    .optional()
    .describe('Values for each `%(name)s` in the statements.'),
}

interface QueryArgs {
  readonly query: readonly string[]
  readonly positional_args?: readonly unknown[] | undefined
  readonly named_args?: Readonly<Record<string, unknown>> | undefined
}

export function rejectMixedArgs(given: QueryArgs, context: z.RefinementCtx): void {
  if (given.positional_args && given.named_args)
    context.addIssue({
      code: 'custom',
      message: 'cannot be used together with positional_args',
      path: ['named_args'],
    })
}

/** The result fields of executed statements. */
export interface Results extends ResultFields {
  readonly changed: boolean
}

/** If all statements are read-only, the probe runs them and stores their results in `read`. */
type QueryState = Unavailable | { readonly read: Results | undefined }

/** The parts of a query module that depend on the kind of database. */
interface QueryModule<A> extends Pick<Module<A>, 'name' | 'doc' | 'args' | 'aliases'> {
  readonly dialect: Dialect
  /** Returns a value as SQL. */
  literal(value: unknown): string
  /** Runs read-only statements. */
  read(host: ProbeHost, args: A, statements: readonly string[]): Promise<Results | Unavailable>
  run(host: ApplyHost, args: A, statements: readonly string[]): Promise<Results>
}

/** Defines a module that runs user-supplied SQL. */
export function defineQueryModule<A extends QueryArgs>({
  dialect,
  literal,
  read,
  run,
  ...module
}: QueryModule<A>) {
  return defineModule<A, QueryState, undefined>({
    ...module,
    probeHasEffects: true,
    async probe(host, args) {
      const statements = substituteArgs(args, literal)
      if (!statements.every((one) => isReadOnly(one, dialect))) return { read: undefined }
      const result = await withRedactedErrors(args, () => read(host, args, statements))
      return isUnavailable(result) ? result : { read: result }
    },
    diff({ query }, state) {
      const title = `run ${query.map(abbreviateStatement).join('; ')}`
      if (isUnavailable(state)) return { ...unavailable(title, state), data: undefined }
      return state.read ? undefined : { summary: [title], data: undefined }
    },
    apply: (host, args) => withRedactedErrors(args, () => run(host, args, substituteArgs(args, literal))),
    result(_args, state) {
      if (isUnavailable(state) || !state.read) return {}
      const { changed: _, ...fields } = state.read
      return fields
    },
  })
}

/** Substitutes the arguments into the statements. @throws ModuleFailure if a value is missing */
export function substituteArgs(given: QueryArgs, literal: (value: unknown) => string): string[] {
  const { query, positional_args: positional, named_args: named } = given
  if (!positional?.length && !Object.keys(named ?? {}).length) return [...query]
  return query.map((statement) => {
    let at = 0
    return statement.replace(/%(?:(%)|s|\((.*?)\)s)/g, (_, percent?: string, key?: string) => {
      if (percent !== undefined) return '%'
      const [values, which] = key === undefined ? [positional, at++] : [named, key]
      if (values === undefined || !Object.hasOwn(values, which))
        throw new ModuleFailure(
          `the query has no value for ${key === undefined ? `%s number ${at}` : `%(${key})s`}`,
        )
      return literal((values as Readonly<Record<string | number, unknown>>)[which])
    })
  })
}

/** Words that may precede a parenthesis in a read-only statement: keywords, and functions without side effects. */
const readOnlyWords = new Set(
  (
    'in and or not on as from where when then else by values select exists any all some over filter using with distinct union intersect except lateral ' +
    'count sum min max avg coalesce nullif ifnull if concat concat_ws group_concat string_agg array_agg json_agg ' +
    'row_to_json json_object json_build_object lower upper trim length char_length substring substr replace round floor ceil ' +
    'abs greatest least cast convert date now version user current_user current_database current_schema database schema quote ' +
    'quote_ident quote_literal format to_char pg_is_in_recovery pg_database_size pg_size_pretty pg_get_userbyid ' +
    'pg_encoding_to_char current_setting has_database_privilege has_schema_privilege has_table_privilege unnest array'
  ).split(' '),
)

const writeKeywords =
  /\b(?:into|insert|update|delete|merge|replace\s+into|create|drop|alter|truncate|call|do|set|lock|copy|grant|revoke|analyze)\b/i

/**
 * Returns whether a statement is read-only, judging by its text, so that check mode can run it. Unknown functions are assumed
 * to have side effects.
 */
export function isReadOnly(statement: string, dialect: Dialect): boolean {
  const plain = maskSql(statement, dialect)
  if (!/^[\s(]*(?:select|show|values|table|with|explain|describe|desc)\b/i.test(plain)) return false
  if (writeKeywords.test(plain) || /;\s*\S/.test(plain)) return false
  return [...plain.matchAll(/([\w.?]+)\s*\(/g)].every(([, name = '']) =>
    readOnlyWords.has(name.toLowerCase()),
  )
}

/** Shortens a statement for the task summary. */
const abbreviateStatement = (statement: string): string => {
  const line = statement.trim().replace(/\s+/g, ' ')
  return line.length > 60 ? `${line.slice(0, 57)}...` : line
}

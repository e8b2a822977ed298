import type { z } from 'zod'
import type { Phrase } from '../../../changes.js'
import type { Secret } from '../../../secrets/secret.js'
import {
  type ApplyHost,
  type Change,
  defineModule,
  type ModuleDoc,
  ModuleFailure,
  type ProbeHost,
  type Resource,
  type ResultFields,
} from '../../kit/module.js'
import { reveal } from '../../kit/schema.js'

/** A result row, keyed by column name. */
export type Row = Readonly<Record<string, unknown>>

/** The database cannot be queried because the client is not installed or the server is down. An earlier task may fix that. */
export interface Unavailable {
  readonly missing: Resource
  readonly message: string
}

export const isUnavailable = (result: object): result is Unavailable => 'missing' in result

/** Access to one kind of database through its command-line client on the host. */
export interface Client<L> {
  /** Runs read-only statements in one round trip and returns one result per statement. */
  query(host: ProbeHost, login: L, statements: readonly string[]): Promise<readonly Row[][] | Unavailable>
  /** Runs statements in order and stops at the first failure. */
  run(host: ApplyHost, login: L, statements: readonly string[], action: string): Promise<void>
}

/** The planned changes and the statements that apply them. */
export interface Plan {
  readonly summary: readonly Phrase[]
  readonly statements: readonly string[]
  readonly requires?: readonly Resource[]
  readonly provides?: readonly Resource[]
}

export interface ChangeData {
  readonly statements: readonly string[]
  /** The reason the change cannot be applied. */
  readonly unavailableReason?: string
}

interface DatabaseModule<L, A extends L, S> {
  readonly name: string
  readonly doc: ModuleDoc
  readonly args: z.ZodType<A>
  readonly aliases: Readonly<Record<string, string>>
  readonly client: Client<L>
  /** Returns the summary to show if the database is not available yet, such as `create the database x`. */
  title(args: A): string
  queries(args: A): readonly string[]
  read(args: A, results: readonly Row[][]): S
  plan(args: A, state: S): Plan | undefined
  /** `state` is undefined if the database was unavailable. */
  result?(args: A, state: S | undefined): ResultFields
  /** Overrides the default apply step, for changes that need more than SQL statements. */
  apply?(host: ApplyHost, args: A, plan: ChangeData): Promise<ResultFields>
}

/** Defines a module that reads and changes a database with SQL statements. */
export function defineDatabaseModule<L, A extends L, S extends object>(module: DatabaseModule<L, A, S>) {
  const { name, doc, args, aliases, client } = module
  return defineModule({
    name,
    doc,
    args,
    aliases,
    async probe(host, values: A): Promise<S | Unavailable> {
      const result = await withRedactedErrors(values, () =>
        client.query(host, values, module.queries(values)),
      )
      return isUnavailable(result) ? result : module.read(values, result)
    },
    diff(values, state): Change<ChangeData> | undefined {
      if (isUnavailable(state)) return unavailable(module.title(values), state)
      const plan = module.plan(values, state)
      if (!plan) return undefined
      const { statements, ...change } = plan
      return { ...change, data: { statements } }
    },
    apply: (host, values, { data, requires = [] }) =>
      withRedactedErrors(values, async () => {
        if (data.unavailableReason !== undefined) throw new ModuleFailure(data.unavailableReason)
        if (requires.length > 0)
          throw new ModuleFailure(`${requires.map(describeResource).join(', ')} does not exist`)
        if (module.apply) return module.apply(host, values, data)
        await client.run(host, values, data.statements, module.title(values))
        return {}
      }),
    result: (values, state) => module.result?.(values, isUnavailable(state) ? undefined : state) ?? {},
  })
}

const describeResource = (resource: Resource) => resource.replace(':', ' ')

/** Returns the change for a task whose database is not available yet. */
export const unavailable = (title: string, { missing, message }: Unavailable): Change<ChangeData> => ({
  summary: [title],
  requires: [missing],
  data: { statements: [], unavailableReason: message },
})

const isPassword = (name: string) => /password|plugin_auth_string/.test(name)

/** Runs `work` and redacts passwords from its failure, because database clients may echo their input. */
export async function withRedactedErrors<T>(args: unknown, work: () => Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (error) {
    if (!(error instanceof ModuleFailure)) throw error
    const secrets = Object.entries(args as Readonly<Record<string, string | Secret | undefined>>)
      .filter(([name, value]) => isPassword(name) && typeof value !== 'boolean' && value !== undefined)
      .map(([, value]) => reveal(value!))
      .filter((value) => value !== '')
    if (secrets.length === 0) throw error
    const redact = (text: string) => secrets.reduce((all, secret) => all.replaceAll(secret, '***'), text)
    const fields = JSON.parse(redact(JSON.stringify(error.fields))) as ResultFields
    throw new ModuleFailure(redact(error.message), fields, error.hint)
  }
}

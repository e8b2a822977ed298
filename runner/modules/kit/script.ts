import type { Secret } from '../../secrets/secret.js'
import type { Script } from '../../transport/transport.js'

/** The value of a script variable. */
export type ScriptValue = string | Buffer | Secret

/** Converts a boolean to the `yes` or `no` that scripts expect. */
export const yesNo = (value: boolean): string => (value ? 'yes' : 'no')

/** The options for one invocation of a script. */
export interface ScriptUse {
  readonly stdin?: string | Buffer | undefined
  readonly timeoutMs?: number | undefined
}

/** Binds values to a script's variables. All are required, so that none is inherited from the host's environment. */
export type ScriptBuilder<V extends string> = (
  values: Readonly<Record<V, ScriptValue>>,
  use?: ScriptUse,
) => Script

interface DeclaredScript {
  readonly name: string
  readonly vars: readonly string[]
  readonly body: string
}

/** The declared scripts, keyed by body because a role's module declares its scripts again when it is reloaded. */
const declared = new Map<string, DeclaredScript>()

/**
 * Declares a constant shell script and the variables it reads. `npm run shellcheck` lints all declared scripts.
 * @param kind a `probe` script is read-only and may be retried after a lost connection
 */
export function shellScript<const V extends string>(
  name: string,
  kind: 'probe' | 'apply',
  vars: readonly V[],
  body: string,
): ScriptBuilder<V> {
  declared.set(body, { name, vars, body })
  return (values, use = {}) => ({
    body,
    vars: values,
    ...(kind === 'probe' ? { repeatable: true } : {}),
    ...(use.stdin === undefined ? {} : { stdin: use.stdin }),
    ...(use.timeoutMs === undefined ? {} : { timeoutMs: use.timeoutMs }),
  })
}

/** Returns the scripts declared by all imported modules, with a sample value for each variable. */
export function declaredScripts(): readonly { readonly name: string; readonly script: Script }[] {
  return [...declared.values()].map(({ name, vars, body }) => ({
    name,
    script: { body, vars: Object.fromEntries(vars.map((v) => [v, 'sample value'])) },
  }))
}

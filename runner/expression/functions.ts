import type { JinjaPlugins } from './plugins.js'

/** A function that a role provides to expressions. */
export interface RoleFunction {
  (...args: never[]): unknown
  readonly isPure?: true
}

/** The functions of a run's roles, by name. */
export interface RoleFunctions {
  get(name: string): RoleFunction | undefined
  keys(): Iterable<string>
  /** Fallback for filters, tests and lookups that are not built in. */
  readonly plugins?: JinjaPlugins
}

/**
 * Declares that a function has no side effects and that its result depends only on its arguments. Only pure functions
 * may be called before their task runs, and only their results are cached.
 */
export function pure<F extends RoleFunction>(call: F): F {
  return Object.assign(call, { isPure: true } as const)
}

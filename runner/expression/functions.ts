import type { JinjaPlugins } from './plugins.js'

/** A function that a role gives to expressions. */
export interface RoleFunction {
  (...args: never[]): unknown
  readonly isPure?: true
}

/** The functions of a run's roles, by name. */
export interface RoleFunctions {
  get(name: string): RoleFunction | undefined
  keys(): Iterable<string>
  /** What Jinja falls back on. */
  readonly plugins?: JinjaPlugins
}

/**
 * Declares that a function has no effects, and that its result depends only on its arguments. Only then may it run before its
 * task's turn, and its result be cached.
 */
export function pure<F extends RoleFunction>(call: F): F {
  return Object.assign(call, { isPure: true } as const)
}

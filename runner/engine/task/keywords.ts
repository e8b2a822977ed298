import { booleanOf } from '../../expression/booleans.js'
import { type Compiled, EvaluationError, type Scope } from '../../expression/compiled.js'
import { Float } from '../../expression/float.js'
import { becomeOf, targetOf } from '../../inventory/target.js'
import type { Keywords, Task } from '../../plan/plays.js'
import type { Become, Target } from '../../transport/transport.js'
import type { ConnectionOptions } from '../context.js'

/** The keywords of a task, evaluated for one host. */
export interface EffectiveKeywords {
  readonly checkMode: boolean
  readonly diff: boolean
  readonly noLog: boolean
  readonly runOnce: boolean
  readonly ignoreErrors: boolean
  readonly ignoreUnreachable: boolean
  readonly anyErrorsFatal: boolean
  readonly timeoutMs: number | undefined
  readonly delegate: string | undefined
  /** Whether facts are assigned to the delegate instead of the host. */
  readonly delegateFacts: boolean
}

/** Whether the task has a constant `changed_when: false`. */
export function neverChanges({ changedWhen }: Pick<Task, 'changedWhen'>): boolean {
  return changedWhen?.some(({ constant }) => constant?.value === false) ?? false
}

/** Whether a task can run without the host lock. */
export function readsOnly(task: Task): boolean {
  const { action } = task
  return (action.kind === 'module' && action.module.ignoresLock) || neverChanges(task)
}

export function evaluateKeywords(
  keywords: Keywords,
  scope: Scope,
  defaults: { check: boolean; diff: boolean },
): EffectiveKeywords {
  const flag = (value: Compiled | undefined, name: string, fallback: boolean): boolean =>
    value ? asFlag(value.evaluate(scope), name, value) : fallback
  const seconds = asCount(keywords.timeout, 'timeout', scope)
  asCount(keywords.throttle, 'throttle', scope)
  const delegate = keywords.delegate_to?.evaluate(scope)
  return {
    checkMode: flag(keywords.check_mode, 'check_mode', defaults.check),
    diff: flag(keywords.diff, 'diff', defaults.diff),
    noLog: flag(keywords.no_log, 'no_log', false),
    runOnce: flag(keywords.run_once, 'run_once', false),
    ignoreErrors: flag(keywords.ignore_errors, 'ignore_errors', false),
    ignoreUnreachable: flag(keywords.ignore_unreachable, 'ignore_unreachable', false),
    anyErrorsFatal: flag(keywords.any_errors_fatal, 'any_errors_fatal', false),
    timeoutMs: seconds === undefined || seconds === 0 ? undefined : seconds * 1000,
    delegate: delegate === undefined || delegate === null ? undefined : String(delegate),
    delegateFacts: flag(keywords.delegate_facts, 'delegate_facts', false),
  }
}

/** Requires a condition to be a boolean. As in Ansible 2.19, a merely truthy or falsy value is an error. */
function asBoolean(value: unknown, what: string, at: Compiled): boolean {
  if (typeof value === 'boolean') return value
  throw new EvaluationError(
    `'${what}' must be true or false, not ${describe(value)}`,
    at.span,
    'compare it: x === …, x.length > 0, x !== undefined',
  )
}

/** Parses a boolean keyword. Accepts Ansible's strings such as `yes`, because `-e` and INI inventories produce strings. */
export function asFlag(value: unknown, what: string, at: Compiled): boolean {
  const flag = booleanOf(value)
  if (flag !== undefined) return flag
  throw new EvaluationError(`'${what}' must be true or false, not ${describe(value)}`, at.span)
}

/** Evaluates a keyword to a non-negative number, or undefined if it is unset. @throws EvaluationError */
export function asCount(compiled: Compiled | undefined, what: string, scope: Scope): number | undefined {
  const value = compiled?.evaluate(scope)
  if (value === undefined || value === null) return undefined
  const isNumeral = (typeof value === 'string' && value.trim() !== '') || value instanceof Float
  const number = isNumeral ? Number(value) : value
  if (typeof number === 'number' && number >= 0) return number
  throw new EvaluationError(`'${what}' must be a number, 0 or more, not ${describe(value)}`, compiled?.span)
}

/** Returns the first false condition, or undefined if all are true. */
export function firstFalse(
  conditions: readonly Compiled[],
  scope: Scope,
  what: string,
): Compiled | undefined {
  return conditions.find((condition) => !asBoolean(condition.evaluate(scope), what, condition))
}

/** Returns the source text of a condition, without its YAML quotes. */
export function conditionText({ span }: Compiled): string {
  const text = span ? span.file.text.slice(span.start, span.end) : 'a condition'
  return text.replace(/^(["'])(.*)\1$/s, '$2')
}

/**
 * Renders a name in the given scopes. Each template in it is replaced with `…` if the result differs between the scopes,
 * if it cannot be evaluated yet (for example, it uses a loop item), or if `no_log` is set.
 */
export function titleOf(
  name: Compiled | undefined,
  scopes: readonly Scope[],
  noLog?: Compiled,
): string | undefined {
  if (!name) return undefined
  try {
    if (noLog && asFlag(noLog.evaluate(scopes[0]!), 'no_log', noLog)) return withoutTemplates(name)
    const titles = new Set(scopes.map((scope) => String(name.evaluate(scope))))
    return titles.size === 1 ? [...titles][0] : withoutTemplates(name)
  } catch {
    return withoutTemplates(name)
  }
}

function withoutTemplates(name: Compiled): string {
  const text = conditionText(name)
  return text.replaceAll(/<%[\s\S]*?%>|\{\{[\s\S]*?\}\}|\{%[\s\S]*?%\}/g, '…')
}

/** Resolves the connection target and the become settings for a task. */
export function connectionOf(
  name: string,
  scope: Scope,
  keywords: Keywords,
  options: ConnectionOptions,
): { target: Target; become: Become | undefined } {
  const value = (compiled: Compiled | undefined): unknown => compiled?.evaluate(scope)
  const target = targetOf(name, scope, {
    user: optionalText(value(keywords.remote_user)) ?? options.user,
    port: value(keywords.port) ?? options.port,
    connection: optionalText(value(keywords.connection)) ?? options.connection,
    privateKey: options.privateKey,
    password: options.password,
    sshCommonArgs: options.sshCommonArgs,
    sshExtraArgs: options.sshExtraArgs,
    sshArgs: options.sshArgs,
    checksHostKeys: options.checksHostKeys ?? true,
    hostKeyPolicy: options.hostKeyPolicy,
    connectTimeoutMs: options.connectTimeoutMs,
  })
  const become = becomeOf(scope, {
    become: keywords.become ? asFlag(value(keywords.become), 'become', keywords.become) : options.become,
    user: optionalText(value(keywords.become_user)) ?? options.becomeUser,
    method: optionalText(value(keywords.become_method)) ?? options.becomeMethod,
    password: options.becomePassword,
  })
  return { target, become }
}

/** Merges the `environment` of the play, the blocks and the task. The innermost value wins. */
export function environmentOf(keywords: Keywords, scope: Scope): Record<string, string> {
  const merged: Record<string, string> = {}
  for (const layer of keywords.environment) {
    const value = layer.evaluate(scope)
    for (const mapping of (Array.isArray(value) ? value : [value]) as unknown[]) {
      if (mapping === null || mapping === undefined) continue
      if (typeof mapping !== 'object' || Array.isArray(mapping))
        throw new EvaluationError(
          `'environment' must be a mapping or a list of them, not ${describe(mapping)}`,
          layer.span,
        )
      for (const [key, inner] of Object.entries(mapping)) merged[key] = String(inner)
    }
  }
  return merged
}

function optionalText(value: unknown): string | undefined {
  return value === undefined || value === null ? undefined : String(value)
}

/** Describes a value for an error message: its JSON if that is short, otherwise its type. */
export function describe(value: unknown): string {
  if (value === undefined) return 'undefined'
  const text = JSON.stringify(value) ?? String(value)
  const kind = Array.isArray(value) ? 'a list' : value === null ? 'nothing' : `a ${typeof value}`
  return text.length <= 40 ? text : kind
}

import { type Compiled, EvaluationError, type Scope } from '../../expression/compiled.js'
import { becomeOf, targetOf } from '../../inventory/target.js'
import { dialectOf } from '../../playbook/dialect.js'
import { describe, keywordValue } from '../../playbook/keyword-values.js'
import type { Keywords, Task } from '../../playbook/plays.js'
import type { overridableKeywords } from '../../playbook/read/inherit.js'
import type { Span } from '../../source.js'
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
  readonly notifies?: readonly Notification[] | undefined
}

/** A notified handler name or topic, with its source location. */
export interface Notification {
  readonly name: string
  readonly span: Span | undefined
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
  { keywords, notify }: Pick<Task, 'keywords' | 'notify'>,
  scope: Scope,
  defaults: { check: boolean; diff: boolean },
): EffectiveKeywords {
  const value = valuesOf(keywords, scope)
  const seconds = value('timeout')
  value('throttle')
  return {
    checkMode: value('check_mode') ?? defaults.check,
    diff: value('diff') ?? defaults.diff,
    noLog: value('no_log') ?? false,
    runOnce: value('run_once') ?? false,
    ignoreErrors: value('ignore_errors') ?? false,
    ignoreUnreachable: value('ignore_unreachable') ?? false,
    anyErrorsFatal: value('any_errors_fatal') ?? false,
    timeoutMs: seconds ? seconds * 1000 : undefined,
    delegate: value('delegate_to'),
    delegateFacts: value('delegate_facts') ?? false,
    notifies: notify.length > 0 ? notificationsOf(notify.filter(isEvaluatedFirst), scope) : undefined,
  }
}

const valuesOf =
  (keywords: Keywords, scope: Scope) =>
  <K extends (typeof overridableKeywords)[number]>(name: K) =>
    keywordValue(name, keywords[name], scope)

/** Whether an entry of `notify` is evaluated before the task. Otherwise it can read the task's result. */
export const isEvaluatedFirst = ({ span }: Compiled): boolean => dialectOf(span).notifiesForAllItems

export const notificationsOf = (notify: readonly Compiled[], scope: Scope): Notification[] =>
  notify.flatMap((entry) =>
    (keywordValue('notify', entry, scope) ?? []).map((name) => ({ name, span: entry.span })),
  )

/** Requires a condition to be a boolean. As in Ansible 2.19, a merely truthy or falsy value is an error. */
function asBoolean(value: unknown, what: string, at: Compiled): boolean {
  if (typeof value === 'boolean') return value
  throw new EvaluationError(
    `'${what}' must be true or false, not ${describe(value)}`,
    at.span,
    'compare it: x === …, x.length > 0, x !== undefined',
  )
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
    if (keywordValue('no_log', noLog, scopes[0]!)) return withoutTemplates(name)
    const titles = new Set(scopes.map((scope) => keywordValue('name', name, scope)))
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
  keywordScope = scope,
): { target: Target; become: Become | undefined } {
  const value = valuesOf(keywords, keywordScope)
  const target = targetOf(name, scope, {
    user: value('remote_user') ?? options.user,
    port: value('port') ?? options.port,
    connection: value('connection') ?? options.connection,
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
    become: value('become') ?? options.become,
    user: value('become_user') ?? options.becomeUser,
    method: value('become_method') ?? options.becomeMethod,
    password: options.becomePassword,
  })
  return { target, become }
}

/** Merges the `environment` of the play, the blocks and the task. The innermost value wins. */
export function environmentOf(keywords: Keywords, scope: Scope): Record<string, string> {
  return Object.assign({}, ...keywords.environment.map((layer) => keywordValue('environment', layer, scope)))
}

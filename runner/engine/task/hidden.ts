import type { HostTaskResult, ItemResult } from '../../events.js'
import type { ApplyHost, Completed, Controller } from '../../modules/kit/module.js'
import { findModule } from '../../modules/registry.js'
import type { Task } from '../../playbook/plays.js'
import { maskData, systemErrorIn, type TaskData } from '../../secrets/reason.js'
import type { Script } from '../../transport/transport.js'
import { isUnreachableOrLocked } from '../host/host.js'
import type { EffectiveKeywords } from './keywords.js'
import type { ItemOutcome } from './task-run.js'

/** The placeholder for the output of a `no_log` task. */
export const noLogPlaceholder = 'output hidden (no_log)'

const dataOfItems = new WeakMap<EffectiveKeywords, TaskData>()

function dataOf(effective: EffectiveKeywords): TaskData {
  return dataOfItems.getOrInsert(effective, { given: [], printed: [], scripts: [] })
}

/** Remembers a value that an item of a `no_log` task is given. The first one is its arguments. */
export function rememberData<T>(effective: EffectiveKeywords, value: T): T {
  if (effective.noLog) dataOf(effective).given.push(value)
  return value
}

/** Remembers the output of all scripts, because a module may quote it in a message. */
export function watchHost(effective: EffectiveKeywords, host: ApplyHost): ApplyHost {
  if (!effective.noLog) return host
  const { printed, scripts } = dataOf(effective)
  const watch = async ({ body }: Script, running: Promise<Completed>): Promise<Completed> => {
    scripts.push(body)
    const completed = await running
    printed.push(completed.stdout, completed.stderr)
    return completed
  }
  return {
    ...host,
    run: (script) => watch(script, host.run(script)),
    query: (query) => watch(query, host.query(query)),
  }
}

/** Remembers the files that a module reads or renders. */
export function watchController(effective: EffectiveKeywords, controller: Controller): Controller {
  if (!effective.noLog) return controller
  return {
    ...controller,
    readFile: async (path) => rememberData(effective, await controller.readFile(path)),
    render: (path, options) => rememberData(effective, controller.render(path, options)),
  }
}

/** Returns the path arguments that may be shown: those that a user's task spells out, and all of a shipped task. */
export function publicPaths(task: Task, args: unknown): string[] {
  const { path, dest, src } = (args ?? {}) as Readonly<Record<string, unknown>>
  const source = task.span.file.text.slice(task.span.start, task.span.end)
  return [path, dest, src]
    .filter((value): value is string => typeof value === 'string' && /^[^:@\n]+$/.test(value))
    .filter((value) => task.isShipped || source.includes(value))
}

/** Explains a failure without the task's data. Only tsplay's own messages qualify: what others quote is unknown. */
export function explainHidden(task: Task, outcome: ItemOutcome): Pick<ItemResult, 'message' | 'hint'> {
  const { effective, result, message = '', hint, safeMessage } = outcome
  const { kind, module } = task.action
  if (safeMessage !== undefined) return { message: safeMessage }
  if (kind === 'control' && task.isShipped) return { message, hint }
  if (result.evaluated_to === false) return { message: 'an assertion is false' }
  const systemError = systemErrorIn(`${result.stderr}\n${message}`)
  const hasExited = typeof result.rc === 'number' && result.rc !== 0
  const runsCommand = 'cmd' in result || module.name === 'script'
  if (
    !effective ||
    kind === 'control' ||
    runsCommand ||
    !(task.isShipped || findModule(module.name) === module)
  )
    return {
      message: [hasExited ? `exit code ${result.rc}` : `${module.name} has failed`, ...systemError].join(
        ': ',
      ),
    }
  const { given, printed, scripts } = dataOf(effective)
  const data = { given, printed: [...printed, result.stdout, result.stderr], scripts }
  const mask = (text: string) => maskData(text, data, publicPaths(task, given[0]))
  return { message: mask(message), hint: hint && mask(hint) }
}

/** Returns the result of a `no_log` task for display: the status of each item, and the reason for a failure. */
export function censor(task: Task, result: HostTaskResult, outcomes: readonly ItemOutcome[]): HostTaskResult {
  const explain = (outcome: ItemOutcome): Pick<ItemResult, 'message' | 'hint'> => {
    // Connection errors are safe to show, because the task's arguments were never sent.
    if (isUnreachableOrLocked(outcome.status)) return { message: outcome.message, hint: outcome.hint }
    if (outcome.status !== 'failed') return {}
    const { message, hint } = explainHidden(task, outcome)
    return { message: `${message}; ${noLogPlaceholder}`, hint }
  }
  // These are the failures whose message is shown whole.
  const problemsOf = ({ failedIn }: ItemOutcome, { problems, isTransient }: ItemResult) =>
    problems &&
    task.isShipped &&
    (failedIn === 'connection' || task.action.kind === 'control') && { problems, isTransient }
  return {
    ...result,
    items: outcomes.map((outcome, at) => ({
      status: outcome.status,
      summary: [],
      differences: [],
      ...explain(outcome),
      ...problemsOf(outcome, result.items[at]!),
      result: { censored: noLogPlaceholder },
    })),
  }
}

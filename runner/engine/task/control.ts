import { setTimeout as delay } from 'node:timers/promises'
import type { Scope } from '../../expression/compiled.js'
import { HostError, ModuleFailure } from '../../modules/kit/module.js'
import { dialectOf } from '../../playbook/dialect.js'
import type { Action } from '../../playbook/plays.js'
import { problemText } from '../../problems.js'
import { updateHost } from '../host/host.js'
import { listHost } from '../variables/magic.js'
import { includeVars } from './include-vars.js'
import { conditionText, type EffectiveKeywords, firstFalse } from './keywords.js'
import { validateFor } from './module.js'
import type { ItemOutcome, TaskRun } from './task-run.js'

type ControlAction = Extract<Action, { kind: 'control' }>

/** Runs a control module, such as `debug` or `assert`, inside the engine. @throws ModuleFailure, EvaluationError */
export async function runControl(
  context: TaskRun,
  action: ControlAction,
  values: unknown,
  scope: Scope,
  effective: EffectiveKeywords,
): Promise<ItemOutcome> {
  const { run, batch, host } = context
  const result = await action.module.run(
    validateFor(action, values, dialectOf(context.task.span).convertsArguments),
    {
      host: host.name,
      checkMode: effective.checkMode,
      verbosity: run.options.verbosity,
      scope,
      firstFalse: (argument) => {
        const condition = firstFalse(action.conditions[argument] ?? [], scope, argument)
        return condition && conditionText(condition)
      },
      files: context.controllerFor(scope),
      redact: run.redactor.text,
      includeVariables: (request, onValues) => includeVars(context, request, scope, onValues),
      addToInventory(name, groups, { parents = [], vars = new Map() }) {
        run.trial?.abort()
        const added = run.inventory.add({ host: name, groups, parents, vars })
        if (added && dialectOf(batch.play.span).hasLiveHostLists) listHost(batch, added)
      },
      forgetHosts(names) {
        run.trial?.abort()
        run.inventory.forget(names)
      },
      replaceFacts(facts) {
        run.trial?.abort()
        updateHost(host, { facts: { ...host.facts, ...facts } })
      },
      addStats(data, { perHost, aggregate }) {
        run.trial?.abort()
        run.customStats.add(perHost ? host.name : undefined, data, aggregate)
      },
      setSummary(summary) {
        run.trial?.abort()
        run.summaries.set(summary.title, summary)
      },
      prompt: async (text, options) => {
        run.trial?.abort()
        // After an interrupt, `always` sections still run, but they must not prompt the user.
        if (run.stop.aborted && !context.stop.aborted) return ''
        try {
          return await run.ask(text, options)
        } catch (error) {
          throw new ModuleFailure(error instanceof Error ? error.message : String(error))
        }
      },
      sleep: (ms, text) => sleepWithin(context, effective, ms, text),
    },
  )
  const { says, warnings = [] } = result
  return {
    status: result.skipped !== undefined ? 'skipped' : result.changed ? 'changed' : 'ok',
    ...(result.skipped === undefined ? {} : { message: result.skipped }),
    summary: [],
    differences: [],
    result: result.fields ?? {},
    says: warnings.length > 0 ? [says ?? [], warnings.map(problemText)].flat() : says,
    reasons: warnings.length > 0 ? warnings : undefined,
    applied: false,
    facts: result.facts,
  }
}

/** Sleeps for `ms`, up to the task's timeout. If `text` is given, shows it as a prompt, and Enter ends the wait early. */
async function sleepWithin(
  context: TaskRun,
  { timeoutMs = Number.POSITIVE_INFINITY }: EffectiveKeywords,
  ms: number,
  text: string | undefined,
): Promise<void> {
  context.run.trial?.abort()
  const limitMs = Math.min(ms, timeoutMs)
  const until = AbortSignal.timeout(limitMs)
  if (text !== undefined && (await tryPrompt(context, text, until))) {
    if (!until.aborted) return
  } else
    await delay(limitMs, undefined, { signal: context.stop }).catch(() => {
      throw new HostError('aborted', 'interrupted')
    })
  if (ms > timeoutMs) throw new HostError('timedOut', `timed out after ${timeoutMs / 1000} s`)
}

/** Prompts the user. Without a terminal, prints the text and returns false immediately. */
async function tryPrompt({ run }: TaskRun, text: string, until: AbortSignal): Promise<boolean> {
  try {
    await run.ask(text, { private: false, until })
    return true
  } catch {
    if (!run.stop.aborted) run.emit({ type: 'message', level: 'info', text })
    return false
  }
}

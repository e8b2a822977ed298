import type { HostTaskResult, TaskInfo, TaskStatus } from '../../events.js'
import type { Limit } from '../../limits.js'
import { factModules } from '../../modules/facts/groups.js'
import { dialectOf } from '../../playbook/dialect.js'
import type { Include, Meta, Task } from '../../playbook/plays.js'
import type { Batch, Run } from '../context.js'
import type { ControllerFactory } from '../controller.js'
import {
  beginRole,
  type HostRun,
  includeVariables,
  isUnreachableOrLocked,
  setState,
  setVariable,
  updateHost,
} from '../host/host.js'
import { countResult } from '../host/stats.js'
import { fingerprintOf } from '../resume/fingerprint.js'
import { notify } from '../task/handlers.js'
import { failedItem } from '../task/item.js'
import { performMeta } from '../task/meta.js'
import { loopMessages, runTask, type TaskOutcome } from '../task/task.js'
import type { TaskRun } from '../task/task-run.js'
import { performInclude } from './include.js'
import { createLookahead } from './lookahead.js'
import { createPrefetcher } from './prefetch.js'
import { describeStep, titleFor } from './step-info.js'
import { evaluateFatal, runsOnce, scopeOf, throttleOf } from './step-keywords.js'
import type { Step, StepResult } from './walk.js'

/** The outcome of a step on one host, as reported to the strategy. */
export interface StepOutcome {
  readonly result: StepResult
  /** Set only if the step is a task. */
  readonly status?: TaskStatus | undefined
  /** The host's variables before the task, from which `share` derives those that it set. Absent with `delegate_facts`. */
  readonly before?: Pick<HostRun, 'variables' | 'included'> | undefined
  /** True if the host was removed from the play. */
  readonly removed: boolean
  /** True if the host was removed because it was unreachable. */
  readonly unreachable?: boolean
  /** The scope that a fatal failure ends for all hosts. With `block`, all hosts go on to the block's `rescue`. */
  readonly fatal?: 'play' | 'block' | undefined
}

export interface Stepper {
  info(step: Step, hosts: readonly HostRun[]): TaskInfo
  runsOnce(step: Step, host: HostRun): boolean
  perform(step: Step, host: HostRun, info: TaskInfo): Promise<StepOutcome>
  /** Runs `work` once fewer than `throttle` hosts are running this task. */
  throttled<T>(step: Step, host: HostRun, work: () => Promise<T>): Promise<T>
  /** Copies the result of a `run_once` task to the other hosts. */
  share(step: Step, from: HostRun, to: readonly HostRun[], done: StepOutcome): void
  /** Discards the prefetched results. Call it after a step was handled outside this stepper. */
  invalidate(): void
  /** Returns the outcomes of the hosts that completed this step in the resumed run. They do not run it again. */
  restoreCompleted?<T extends HostStep>(group: readonly T[]): Promise<Map<T, StepOutcome>>
}

/** A host and its current step. */
export interface HostStep {
  readonly host: HostRun
  readonly step: Step
}

/** Returns the result of a failed task. For a loop, that is the first failed item plus the `results` of all items. */
function failedResult({ items }: HostTaskResult, { loop, span }: Task): unknown {
  const first = items.find(({ status }) => status === 'failed')?.result
  const results = items.map(({ status, result }) => ({
    ...result,
    changed: status === 'changed' || result.changed === true,
    failed: status === 'failed',
  }))
  if (loop === undefined) return first
  return { ...first, results, ...(dialectOf(span).rescuesWholeLoop && { msg: loopMessages.failed }) }
}

/** Creates the stepper that runs the tasks, includes and meta actions of one batch. */
export function createStepper(run: Run, batch: Batch, controllers: ControllerFactory): Stepper {
  const prefetcher = createPrefetcher(batch.hosts.length, run.effects)
  const contextOf = (
    task: Task,
    host: HostRun,
    info: TaskInfo,
    { always, layers }: Pick<Step, 'always' | 'layers'>,
    { begun, skipResult }: Pick<TaskRun, 'begun' | 'skipResult'> = {},
    ownRun = run,
  ): TaskRun => {
    const streams = task.action.kind === 'module' && task.action.module.freeForm !== undefined
    return {
      run: ownRun,
      batch,
      host,
      task,
      includes: layers,
      begun,
      skipResult,
      title: info.name,
      mayHaveChanged: run.progress?.mayHaveChanged(host.name, fingerprintOf(task, batch.play)) ?? false,
      // Only a second interrupt stops `always` tasks.
      stop: always ? run.abort : run.stop,
      kill: always ? run.abort : run.kill,
      controllerFor: (scope) => controllers.for(task, batch.play.playbookDir, scope),
      variablesOf: (request) => controllers.variables(request, task, batch.play.playbookDir),
      onWait: (subject) => run.emit({ type: 'waiting', task: info, host: host.name, subject }),
      onOutput: streams
        ? (stream, text) => run.emit({ type: 'host_output', task: info, host: host.name, stream, text })
        : undefined,
    }
  }
  const performTask = async (step: Step, task: Task, host: HostRun, info: TaskInfo): Promise<StepOutcome> => {
    const before = { variables: host.variables, included: host.included }
    const skipResult = prefetcher.takeSkipResult(step, task, host)
    const prefetched = skipResult ? undefined : prefetcher.take(step, task, host)
    const running = runTask(contextOf(task, host, info, step, { begun: prefetched, skipResult }))
    if (run.options.prefetch && !prefetched && !skipResult)
      prefetcher.start(
        step,
        task,
        host,
        createLookahead(run, batch, task, host, ({ task: next, always, layers }, watched) => {
          const nextInfo = describeStep(watched, batch, { ...step, what: next, layers }, [host])
          return contextOf(next, host, nextInfo, { always, layers }, {}, watched)
        }),
      )
    const outcome = await running
    prefetcher.finished(task, outcome)
    return concludeTask(run, batch, step, task, host, info, outcome, before)
  }

  const limits = new Map<number, Limit>()
  return {
    throttled(step, host, work) {
      const limit = throttleOf(run, batch, step, host, limits)
      return limit ? limit(work) : work()
    },
    info: (step, hosts) => describeStep(run, batch, step, hosts),
    invalidate: () => prefetcher.invalidate(),
    runsOnce: (step, host) => runsOnce(run, batch, step, host),
    async perform(step, host, info) {
      const { what } = step
      if (what.kind === 'task') return performTask(step, what, host, info)
      if (what.kind === 'include') {
        const exposed = host.exposed
        const isSkipped = prefetcher.takeSkipResult(step, what, host) !== undefined
        const result = performInclude(run, batch, step, what, host, info, isSkipped)
        if (result.failed || host.exposed !== exposed) prefetcher.invalidate()
        else if (what.task.register) prefetcher.recordVariablesSet([what.task.register])
        const isFatal = result.failed && evaluateFatal(run, batch, step, what.task, host)
        return { result, removed: false, fatal: isFatal ? fatalScope(step) : undefined }
      }
      prefetcher.invalidate()
      return concludeMeta(run, batch, step, what, host)
    },
    share({ what, rescuable }, from, to, done) {
      if (what.kind === 'meta') return
      const task = what.kind === 'include' ? what.task : what
      for (const host of dialectOf(task.span).runsOnceForWholeBatch ? batch.hosts : to)
        if (host !== from) copyResult(what, from, host, done)
      if (what.kind === 'task' && (done.result.failed || done.unreachable) && !rescuable)
        for (const host of to) setState(host, 'failed')
    },
  }
}

/** Copies the registered result of a step, and the variables and facts that it set. */
function copyResult(what: Task | Include, from: HostRun, to: HostRun, { before, status }: StepOutcome): void {
  const { register } = what.kind === 'include' ? what.task : what
  for (const [name, each] of from.variables)
    if (name === register || (before && before.variables.get(name) !== each))
      setVariable(to, name, each.value)
  if (!before || what.kind === 'include') return
  const included = [...from.included].filter(([name, each]) => before.included.get(name) !== each)
  if (included.length > 0) includeVariables(to, included)
  if (status !== 'skipped' && from.facts && factModules.has(what.action.module.name)) {
    updateHost(to, { facts: from.facts })
    for (const group of from.factGroups) to.factGroups.add(group)
  }
}

function concludeTask(
  run: Run,
  batch: Batch,
  step: Step,
  task: Task,
  host: HostRun,
  info: TaskInfo,
  outcome: TaskOutcome,
  before: StepOutcome['before'],
): StepOutcome {
  const { result, shown, effective } = notifyHandlers(run, batch, step, task, host, outcome)
  countResult(host.stats, result, step.rescuable)
  beginRole(host, task.role, result.status)
  if (task.action.kind === 'module') showWarnings(run, task, shown)
  const failed = result.status === 'failed' && !result.ignored
  run.emit({
    type: 'host_finished',
    task: info,
    result: failed && step.rescuable ? { ...shown, rescued: true } : shown,
    ...(outcome.predicted && { prediction: outcome.predicted }),
  })
  if (run.options.check && outcome.hasRealChange) {
    host.stats.applied = (host.stats.applied ?? 0) + 1
    const text = `${host.name}: '${info.name}' has made its change despite --check, because of check_mode: false`
    run.emit({ type: 'message', level: 'warning', text })
  }
  // If another run has locked any host, this run stops on all hosts.
  const locked = result.status === 'locked'
  const unreachable = isUnreachableOrLocked(result.status) && !result.ignored
  if (failed && step.rescuable)
    updateHost(host, {
      failure: {
        task: titleFor(run, batch, step, task, task.name, [host]) ?? info.name,
        action: task.action.module.name,
        result: failedResult(result, task),
      },
    })
  if (failed && !step.rescuable) setState(host, 'failed')
  // A host that was reachable earlier may reconnect for `always` tasks.
  if (unreachable) {
    host.mayReconnect = !locked && !host.mayReconnect && host.stats.ok > 0
    setState(host, 'unreachable')
  }
  const failsAll =
    failed && effective?.runOnce && !step.rescuable && dialectOf(task.span).runsOnceForWholeBatch
  const isFatal =
    (failed || unreachable) && (effective?.anyErrorsFatal ?? evaluateFatal(run, batch, step, task, host))
  return {
    result: { failed },
    status: result.status,
    before: effective?.delegateFacts && effective.delegate !== undefined ? undefined : before,
    removed: unreachable,
    unreachable,
    fatal: locked || failsAll ? 'play' : isFatal ? fatalScope(step) : undefined,
  }
}

function showWarnings({ emit }: Run, { action }: Task, { host, items }: HostTaskResult): void {
  for (const text of items.flatMap(({ result }) => [result.warnings ?? []].flat()))
    if (typeof text === 'string')
      emit({ type: 'message', level: 'warning', text: `${host}: ${action.module.name}: ${text}` })
}

/** Returns the scope that a fatal failure ends for all hosts. */
function fatalScope({ rescuable }: Step): 'play' | 'block' {
  return rescuable ? 'block' : 'play'
}

/** Notifies the handlers of a changed task. An unknown handler fails the task, whereas Ansible aborts the whole run. */
function notifyHandlers(
  run: Run,
  batch: Batch,
  step: Step,
  task: Task,
  host: HostRun,
  outcome: TaskOutcome,
): TaskOutcome {
  if (outcome.result.status !== 'changed') return outcome
  try {
    notify(run, batch, task, host, scopeOf(run, batch, step, task, host), outcome.notifies)
    return outcome
  } catch (error) {
    const failed = (result: HostTaskResult): HostTaskResult => ({
      ...result,
      status: 'failed',
      items: [...result.items, failedItem('notify', error)],
    })
    return { ...outcome, result: failed(outcome.result), shown: failed(outcome.shown) }
  }
}

/** Runs a meta action. It has no result line, so a failure is reported as a message and counted as a failed task. */
async function concludeMeta(
  run: Run,
  batch: Batch,
  step: Step,
  meta: Meta,
  host: HostRun,
): Promise<StepOutcome> {
  try {
    const { skipped, removed } = await performMeta(
      run,
      batch,
      meta,
      host,
      scopeOf(run, batch, step, meta, host),
    )
    return { result: { failed: false, skipped }, removed }
  } catch (error) {
    const { status, message, result } = failedItem(undefined, error)
    const name = `meta: ${meta.action}`
    run.emit({ type: 'message', level: 'error', text: `${name} on ${host.name}: ${message}` })
    countResult(
      host.stats,
      { host: host.name, status, ignored: false, items: [], durationMs: 0 },
      step.rescuable,
    )
    const failed = status === 'failed'
    if (failed && step.rescuable) updateHost(host, { failure: { task: name, result } })
    if (failed && !step.rescuable) setState(host, 'failed')
    const isFatal = failed && evaluateFatal(run, batch, step, meta, host)
    return { result: { failed }, removed: false, fatal: isFatal ? fatalScope(step) : undefined }
  }
}

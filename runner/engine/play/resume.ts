import type { RunEvent } from '../../events.js'
import { type Compiled, constant, EvaluationError } from '../../expression/compiled.js'
import { factModules } from '../../modules/facts/groups.js'
import { type Task, taskOfHandler } from '../../playbook/plays.js'
import type { Batch, Run } from '../context.js'
import type { ControllerFactory } from '../controller.js'
import { beginRole, type HostRun, isRemoved, setVariable, updateHost } from '../host/host.js'
import { fingerprintOf } from '../resume/fingerprint.js'
import type { Progress } from '../resume/progress.js'
import type { StepRecord } from '../resume/records.js'
import { isTaskComplete, resumeModeOf, splitValues, type TaskEndState } from '../resume/rules.js'
import { handlersOf } from '../task/handlers.js'
import { createStepper, type HostStep, type StepOutcome, type Stepper } from './step.js'
import type { Step } from './walk.js'

/** Creates a stepper that records each task's results and skips the tasks that the resumed run already completed. */
export function createResumableStepper(run: Run, batch: Batch, controllers: ControllerFactory): Stepper {
  const stepper = createStepper(run, batch, controllers)
  const { progress } = run
  if (!progress) return stepper
  const fingerprint = (task: Task): string => fingerprintOf(task, batch.play)

  const record = (step: Step, task: Task, host: HostRun, values: SetValues, done: StepOutcome) =>
    progress.done(host.name, step.path, recordOf(run, step, task, fingerprint(task), host, values, done))

  /** Notifies the handlers that the earlier run left pending, once the host reaches a play that defines them. */
  const notifyPending = (host: HostRun): void => {
    const handlers = new Map(
      handlersOf(batch)
        .map(taskOfHandler)
        .map((each) => [keyOf(each), each]),
    )
    for (const key of progress.takePending(host.name, (each) => handlers.has(each)))
      host.notified.add(handlers.get(key)!)
  }

  return {
    ...stepper,
    async perform(step, host, info) {
      const { what } = step
      if (what.kind !== 'task' || isFactTask(what)) return stepper.perform(step, host, info)
      if (host.state !== 'active' || host.stopping || host.mayReconnect) {
        // The run or the play has ended for this host, so only `always` sections still run.
        if (step.failedBlock) progress.rewindTo(host.name, step.failedBlock)
        return stepper.perform(step, host, info)
      }
      const isRepeated = progress.next(host.name, fingerprint(what)) !== undefined
      notifyPending(host)
      if (!isRepeated && (what.notify.length > 0 || what.register))
        progress.begin(host.name, fingerprint(what))
      const before = host.variables
      const outcome = await stepper.perform(step, host, info)
      if (!isTaskComplete(what, taskEndState(run, step, outcome, host))) {
        if (step.failedBlock) progress.rewindTo(host.name, step.failedBlock)
      } else if (isRepeated) progress.pass(host.name, step.path)
      else record(step, what, host, valuesSet(run, what, host, before), outcome)
      return outcome
    },
    share(step, from, to, done) {
      const before = to[0]?.variables
      stepper.share(step, from, to, done)
      const { what } = step
      if (what.kind !== 'task' || isFactTask(what)) return
      const [first] = to
      const values = first ? valuesSet(run, what, first, before!) : {}
      for (const host of to)
        if (isTaskComplete(what, taskEndState(run, step, done, host))) {
          if (progress.next(host.name, fingerprint(what))) progress.pass(host.name, step.path)
          else record(step, what, host, values, done)
        }
    },
    async restoreCompleted(group) {
      const done = new Map<(typeof group)[number], StepOutcome>()
      for (const each of group) {
        const outcome = await resumeStep(run, batch, controllers, progress, each, fingerprint)
        if (outcome) done.set(each, outcome)
      }
      const [first] = done
      if (first) stepper.invalidate()
      if (first && stepper.runsOnce(first[0].step, first[0].host)) {
        const others = group.filter((each) => !done.has(each))
        const hosts = others.map(({ host }) => host)
        this.share(first[0].step, first[0].host, hosts, first[1])
        for (const each of others) done.set(each, first[1])
      }
      return done
    },
  }
}

function taskEndState(
  run: Run,
  { always }: Step,
  { result, removed, fatal }: StepOutcome,
  host: HostRun,
): TaskEndState {
  return {
    failed: result.failed,
    isLast: removed || fatal === 'play' || isRemoved(host),
    isInterrupted: always ? run.abort.aborted : run.stop.aborted,
  }
}

/** Whether the task gathers facts. Such tasks always run again on resume, because the host may have changed. */
const isFactTask = ({ action }: Task): boolean => factModules.has(action.module.name)

/** Identifies a handler by name, so that it is still found after its file was edited. */
function keyOf({ role, name, listen }: Task): string {
  const title = name?.constant ? String(name.constant.value) : String(name?.written ?? '')
  return [role?.name ?? '', title, ...listen].join(' : ')
}

async function resumeStep(
  run: Run,
  batch: Batch,
  controllers: ControllerFactory,
  progress: Progress,
  { step, host }: HostStep,
  fingerprint: (task: Task) => string,
): Promise<StepOutcome | undefined> {
  const { what } = step
  if (!progress.isBehind(host.name) || what.kind === 'meta') return undefined
  if (what.kind === 'include') return performQuietly(run, batch, controllers, step, host)
  const previousRecord = isFactTask(what) ? undefined : progress.next(host.name, fingerprint(what))
  if (!previousRecord) return undefined
  const mode = resumeModeOf(what, previousRecord)
  if (mode === 'run') return undefined
  if (mode === 'evaluate') {
    const outcome = await performQuietly(run, batch, controllers, step, host)
    if (!outcome.result.failed) progress.pass(host.name, step.path)
    return outcome
  }
  progress.pass(host.name, step.path)
  return restore(batch, what, previousRecord, host)
}

/** Repeats a controller-only step, and reports it only if it fails this time. */
async function performQuietly(
  run: Run,
  batch: Batch,
  controllers: ControllerFactory,
  step: Step,
  host: HostRun,
): Promise<StepOutcome> {
  const events: RunEvent[] = []
  const quiet = createStepper({ ...run, emit: (event) => events.push(event) }, batch, controllers)
  const task = quiet.info(step, [host])
  const outcome = await quiet.perform(step, host, task)
  if (outcome.result.failed) {
    run.emit({ type: 'task_started', task, hosts: [host.name] })
    for (const event of events) run.emit(event)
    run.emit({ type: 'task_finished', task })
  }
  return outcome
}

function restore(batch: Batch, task: Task, previousRecord: StepRecord, host: HostRun): StepOutcome {
  const before = { variables: host.variables, included: host.included }
  for (const [name, value] of Object.entries(previousRecord.vars ?? {}))
    setVariable(host, name, constant(value))
  for (const name of previousRecord.hidden ?? []) setVariable(host, name, missingValue(name))
  const waiting = new Set(previousRecord.notified)
  for (const handler of handlersOf(batch).map(taskOfHandler))
    if (waiting.has(keyOf(handler))) host.notified.add(handler)
  beginRole(host, task.role, previousRecord.status)
  if (previousRecord.failure) updateHost(host, { failure: previousRecord.failure })
  return {
    result: { failed: previousRecord.failed === true },
    status: previousRecord.status,
    before,
    removed: false,
    fatal: previousRecord.endsBlock ? 'block' : undefined,
  }
}

/** A placeholder for a value that the journal does not store. It throws when read, unless `-e` overrides it. */
function missingValue(name: string): Compiled {
  return {
    names: new Set(),
    evaluate: () => {
      throw new EvaluationError(
        `the value of '${name}' is not in the journal, because it is secret`,
        undefined,
        `set it with -e ${name}=…, or run the playbook without --resume`,
      )
    },
  }
}

type SetValues = Pick<StepRecord, 'vars' | 'hidden'>

/** Returns the variables that a task has set on a host. */
function valuesSet(run: Run, task: Task, host: HostRun, before: HostRun['variables']): SetValues {
  if (host.variables === before) return {}
  const set = [...host.variables].filter(([name, variable]) => before.get(name) !== variable)
  return splitValues(
    run.redactor,
    task,
    Object.fromEntries(set.map(([name, { value }]) => [name, value.constant?.value])),
  )
}

function recordOf(
  run: Run,
  step: Step,
  task: Task,
  fingerprint: string,
  host: HostRun,
  values: SetValues,
  { status = 'ok', result, fatal }: StepOutcome,
): StepRecord {
  const failure = result.failed ? host.failure : undefined
  const failureValues = failure && splitValues(run.redactor, task, { result: failure.result })
  return {
    task: fingerprint,
    status,
    ...values,
    ...(result.failed && { failed: true }),
    ...(failure && {
      failure: { ...failure, task: run.redactor.text(failure.task), result: failureValues?.vars?.result },
    }),
    ...(fatal === 'block' && { endsBlock: true }),
    ...(status === 'changed' && host.notified.size > 0 && { notified: [...host.notified].map(keyOf) }),
    ...(step.handler && { handler: keyOf(task) }),
  }
}

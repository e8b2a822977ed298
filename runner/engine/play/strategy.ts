import { dialectOf } from '../../playbook/dialect.js'
import type { Batch, Run } from '../context.js'
import { type HostRun, isRemoved, setState, updateHost } from '../host/host.js'
import { handlersOf } from '../task/handlers.js'
import { shareIterations } from './include.js'
import type { StepOutcome, Stepper } from './step.js'
import { comparePaths, type Step, type StepResult, type Walk, walkPlay } from './walk.js'

/** A host's current position in the play. */
interface HostCursor {
  readonly host: HostRun
  readonly walk: Walk
  step: Step
}

export interface StrategyResult {
  /** True if `any_errors_fatal` or `max_fail_percentage` stopped the play and the run. */
  readonly aborted: boolean
}

/** Runs the hosts of a batch through the play, using the play's strategy. */
export async function runStrategy(run: Run, batch: Batch, stepper: Stepper): Promise<StrategyResult> {
  const active = batch.hosts.filter((host) => host.state === 'active')
  const begin = (host: HostRun) =>
    walkPlay(batch.play.nodes, () => handlersOf(batch), host, batch.forceHandlers)
  const walkAll = batch.play.strategy === 'linear' || run.gate ? walkLinear : walkFree
  const result = await walkAll(run, batch, stepper, createCursors(active, begin))
  if (result.aborted) explainEnd(run, batch)
  return result
}

/** Reports why the healthy hosts stop too, which the rest of the output does not show. */
function explainEnd({ emit }: Run, batch: Batch): void {
  const failed = batch.hosts.filter(isRemoved)
  if (failed.length === 0 || failed.length === batch.hosts.length) return
  const names = failed.length > 3 ? `${failed.length} hosts` : failed.map(({ name }) => name).join(', ')
  const areUnreachable = failed.every(({ state }) => state === 'unreachable')
  const stateText = areUnreachable ? `${failed.length === 1 ? 'is' : 'are'} unreachable` : 'failed'
  const fatalKeywords = dialectOf(batch.play.span).runsOnceForWholeBatch
    ? 'any_errors_fatal or run_once'
    : 'any_errors_fatal'
  const rule = tooManyFailed(batch) ? 'max_fail_percentage' : fatalKeywords
  emit({
    type: 'message',
    level: 'error',
    text: `all hosts stop here, because ${names} ${stateText} (${rule})`,
    ...(batch.play.isShipped && { isDetail: true }),
  })
}

function createCursors(hosts: readonly HostRun[], begin: (host: HostRun) => Walk): HostCursor[] {
  return hosts.flatMap((host) => {
    const walk = begin(host)
    const first = walk.next()
    return first.done ? [] : [{ host, walk, step: first.value }]
  })
}

/**
 * Runs the hosts in lockstep: picks the earliest pending step, runs it on every host that has reached it, and repeats.
 * If the play or the run ends early, only `always` sections and forced handlers still run.
 */
async function walkLinear(
  run: Run,
  batch: Batch,
  stepper: Stepper,
  cursors: HostCursor[],
): Promise<StrategyResult> {
  let active = cursors
  let aborted = false
  while (!run.abort.aborted) {
    const isEnding = run.stop.aborted || aborted
    active = active.filter((cursor) => !(isEnding || cursor.host.mayReconnect) || skipToCleanup(run, cursor))
    if (active.length === 0) break
    const path = active.map(({ step }) => step.path).reduce((a, b) => (comparePaths(a, b) <= 0 ? a : b))
    const group = active.filter(({ step }) => comparePaths(step.path, path) === 0)
    const { what } = group[0]!.step
    const done = await performGroup(run, batch, stepper, group)
    const outcomes = [...done.values()]
    aborted ||= outcomes.some(({ fatal }) => fatal === 'play') || tooManyFailed(batch)
    if (aborted) for (const { host } of active) host.stopping = true
    const endsBlock = !aborted && outcomes.some(({ fatal }) => fatal === 'block')
    const failure = endsBlock
      ? active.find((cursor) => done.get(cursor)?.result.failed)?.host.failure
      : undefined
    active = active.filter((cursor) => {
      const outcome = done.get(cursor)
      const succeeded = !outcome?.removed && !outcome?.result.failed
      if (endsBlock && succeeded && !cursor.step.always) return failWithOthers(cursor, failure)
      return outcome ? advance(cursor, outcome.removed, outcome.result) : isActive(cursor)
    })
    if (!dialectOf(batch.play.span).skipsAlwaysAtEndOfPlay) continue
    // Ansible skips pending `always` sections after `end_play`, `end_batch`, or a host's last task exceeding max_fail_percentage.
    if (what.kind === 'meta' && what.action !== 'end_host' && outcomes.some(({ removed }) => removed)) break
    const isLast = (cursor: HostCursor) => done.get(cursor)?.result.failed && !active.includes(cursor)
    if (aborted && tooManyFailed(batch) && group.some(isLast)) break
  }
  return { aborted }
}

/** Runs `work` once a fork is free. */
type Slot = (work: () => Promise<StepOutcome | undefined>) => Promise<StepOutcome | undefined>

/** The outcome of a step that the user declined at the `--step` prompt. */
const skipped: StepOutcome = { result: { failed: false }, removed: false }

/** Returns the `run_once` outcome for the other hosts. They fail if the executing host was unreachable, and skip includes. */
function sharedOutcome(done: StepOutcome): StepOutcome {
  if (done.removed && done.unreachable) return { ...done, removed: false, result: { failed: true } }
  return done.result.iterations ? { ...done, result: { failed: done.result.failed } } : done
}

/** Runs the current step of a group of hosts, except on hosts that completed it in the resumed run. */
async function performGroup(
  run: Run,
  batch: Batch,
  stepper: Stepper,
  group: readonly HostCursor[],
  slot?: Slot,
): Promise<Map<HostCursor, StepOutcome>> {
  const restored = (await stepper.restoreCompleted?.(group)) ?? new Map<HostCursor, StepOutcome>()
  const pending = restored.size === 0 ? group : group.filter((cursor) => !restored.has(cursor))
  const done = pending.length === 0 ? restored : await performNow(run, stepper, pending, slot)
  run.inventory.finishTask()
  const all = restored.size === 0 ? done : new Map([...restored, ...done])
  for (const { host } of all.keys()) host.steps++
  const { step } = group[0]!
  if (step.what.kind !== 'include' || !dialectOf(step.what.task.span).sharesIncludes) return all
  const hostIterations = group.map((cursor) => all.get(cursor)?.result.iterations ?? [])
  shareIterations(run, batch, step, hostIterations)
  return all
}

/** Runs a step on a group of hosts. Hosts that were interrupted before they started have no outcome. */
async function performNow(
  run: Run,
  stepper: Stepper,
  group: readonly HostCursor[],
  slot: Slot = run.forks,
): Promise<Map<HostCursor, StepOutcome>> {
  const [first] = group
  const { step, host } = first!
  const info = stepper.info(
    step,
    group.map((cursor) => cursor.host),
  )
  const quiet = step.what.kind === 'meta'
  const needsConfirmation = !quiet && run.gate && !run.stop.aborted
  if (needsConfirmation && !(await run.gate(info.name))) return new Map(group.map((each) => [each, skipped]))
  const once = stepper.runsOnce(step, host)
  const workers = once ? [first!] : group
  const hosts = workers.map((cursor) => cursor.host.name)
  if (!quiet) run.emit({ type: 'task_started', task: info, hosts })
  const outcomes = await Promise.all(
    workers.map((cursor) =>
      stepper.throttled(cursor.step, cursor.host, () =>
        slot(async () =>
          mayBegin(run, cursor) ? stepper.perform(cursor.step, cursor.host, info) : undefined,
        ),
      ),
    ),
  )
  if (!quiet) run.emit({ type: 'task_finished', task: info })
  const [only] = outcomes
  if (once && only) {
    const others = group.slice(1)
    stepper.share(
      step,
      host,
      others.map((cursor) => cursor.host),
      only,
    )
    return new Map([[first!, only], ...others.map((cursor) => [cursor, sharedOutcome(only)] as const)])
  }
  return new Map(
    workers.flatMap((cursor, index) => {
      const outcome = outcomes[index]
      return outcome ? [[cursor, outcome] as const] : []
    }),
  )
}

/** Whether the step may still start. The run may have been interrupted while the host waited for a fork. */
function mayBegin(run: Run, { step }: HostCursor): boolean {
  return !run.abort.aborted && (step.always || !run.stop.aborted)
}

/** Runs each host independently. After a fatal failure, the other hosts run only their `always` sections. */
async function walkFree(
  run: Run,
  batch: Batch,
  stepper: Stepper,
  cursors: HostCursor[],
): Promise<StrategyResult> {
  let aborted = false
  const isPinned = batch.play.strategy === 'host_pinned'
  const slot: Slot = isPinned ? (work) => work() : run.forks
  const walkOne = async (cursor: HostCursor): Promise<void> => {
    for (let active = true; active && !run.abort.aborted;) {
      const isEnding = run.stop.aborted || aborted || cursor.host.mayReconnect
      if (isEnding && !skipToCleanup(run, cursor)) return
      const outcome = (await performGroup(run, batch, stepper, [cursor], slot)).get(cursor)
      if (!outcome) continue
      aborted ||= outcome.fatal === 'play'
      if (aborted) cursor.host.stopping = true
      active = advance(cursor, outcome.removed, outcome.result)
    }
  }
  const walks = cursors.map((cursor) => (isPinned ? run.forks(() => walkOne(cursor)) : walkOne(cursor)))
  await Promise.all(walks)
  return { aborted }
}

/** Passes the step's result to the walk and moves to the next step. Returns false if the host has finished the play. */
function advance(cursor: HostCursor, removed: boolean, result: StepResult): boolean {
  if (removed && cursor.host.mayReconnect) {
    // Modules that probe first are safe to retry. A command may already have run, so the `always` section skips it.
    if (cursor.step.always && !isCommand(cursor.step)) return true
    return advance(cursor, false, { failed: !cursor.step.always })
  }
  if (removed || !isActive(cursor)) return false
  const next = cursor.walk.next(result)
  if (next.done) return false
  cursor.step = next.value
  return true
}

function isCommand({ what }: Step): boolean {
  return what.kind === 'task' && what.action.kind === 'module' && what.action.module.freeForm !== undefined
}

/** Skips ahead to the next `always` task or forced handler. Returns false if there is none. */
function skipToCleanup(run: Run, cursor: HostCursor): boolean {
  cursor.host.stopping = true
  const forcesHandlers = !run.stop.aborted && !cursor.host.mayReconnect
  while (!cursor.step.always && !(cursor.step.forced && forcesHandlers))
    if (!advance(cursor, false, { failed: true })) return false
  return isActive(cursor)
}

/**
 * Fails a healthy host for `any_errors_fatal` in a block with a `rescue`. As in Ansible, the block ends for all hosts and they
 * all run the rescue. A host whose current step has no rescue is marked as failed.
 */
function failWithOthers(cursor: HostCursor, failure: HostRun['failure']): boolean {
  const { host, step } = cursor
  if (step.rescuable) updateHost(host, { failure })
  else if (host.state === 'active') {
    setState(host, 'failed')
    host.stats.failed++
  }
  return advance(cursor, false, { failed: true })
}

/** Whether the host can still run steps. A failed host can, because it must run the enclosing `always` sections. */
function isActive({ host }: HostCursor): boolean {
  return host.state === 'active' || host.state === 'failed' || host.mayReconnect === true
}

/** Whether failures exceed `max_fail_percentage`. Unreachable hosts count as failed (see docs/ansible-differences.md). */
function tooManyFailed(batch: Batch): boolean {
  const limit = batch.maxFailPercentage
  if (limit === undefined) return false
  const failed = batch.hosts.filter(isRemoved).length
  return (failed / batch.hosts.length) * 100 > limit
}

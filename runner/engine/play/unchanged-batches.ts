import { isDeepStrictEqual } from 'node:util'
import type { RunEvent } from '../../events.js'
import { isLazy } from '../../expression/data.js'
import { hostVarsName } from '../../expression/javascript/names.js'
import type { Batch, Run } from '../context.js'
import { type HostRun, updateHost } from '../host/host.js'
import type { Progress } from '../resume/progress.js'
import { taskScope } from '../variables/scope.js'

/** Aborts a trial when the batch attempts something that is not read-only. */
class NotReadOnly extends Error {}

/** A trial's read of a variable from a host in another batch. */
interface HostVarRead {
  readonly host: string
  readonly read: (variables: object) => unknown
  readonly value: unknown
}

interface Trial {
  readonly batch: Batch
  /** Copies of the batch's hosts, which the trial is free to modify. */
  readonly copies: readonly HostRun[]
  readonly events: RunEvent[]
  readonly progress: ((progress: Progress) => void)[]
  readonly hostVarReads: HostVarRead[]
  isUnchanged: boolean
}

/**
 * Runs the batches of a rolling play in parallel, as read-only trials. The leading batches that need no change are committed
 * and reported in order. The other trials are discarded, and those batches must then run normally.
 * @returns the number of completed batches
 */
export async function finishUnchanged(
  run: Run,
  batches: readonly Batch[],
  runBatch: (run: Run, batch: Batch, index: number) => Promise<boolean>,
): Promise<number> {
  if (run.gate || batches.some((batch) => isResumed(run, batch))) return 0
  let limit = batches.length
  const trials = batches.map(createTrial)
  await Promise.all(
    trials.map(async (trial, index) => {
      const abortTrial = (): never => {
        trial.isUnchanged = false
        limit = Math.min(limit, index)
        throw new NotReadOnly()
      }
      try {
        const view = readOnlyRun(run, trial, abortTrial, () => index > limit)
        const isLast = await runBatch(view, { ...trial.batch, hosts: trial.copies }, index)
        if (isLast || run.stop.aborted) trial.isUnchanged = false
      } catch (error) {
        trial.isUnchanged = false
        if (!(error instanceof NotReadOnly)) throw error
      }
    }),
  )
  let done = 0
  for (const trial of trials) {
    if (!trial.isUnchanged || !areReadsValid(run, trial)) break
    commitTrial(run, trial)
    done++
  }
  return done
}

/** Whether any host of the batch still has progress or pending handlers to restore from the resumed run. */
function isResumed({ progress }: Run, { hosts }: Batch): boolean {
  if (!progress) return false
  let isPending = false
  const markPending = (): boolean => {
    isPending = true
    return false
  }
  for (const { name } of hosts) if (!progress.isBehind(name)) progress.takePending(name, markPending)
  return isPending || hosts.some(({ name }) => progress.isBehind(name))
}

function createTrial(batch: Batch): Trial {
  const copies = batch.hosts.map(
    (host): HostRun => ({
      ...host,
      factGroups: new Set(host.factGroups),
      roles: { begun: new Set(host.roles.begun), done: new Set(host.roles.done) },
      notified: new Set(host.notified),
      notifications: new Set(host.notifications),
      planned: [...host.planned],
      stats: { ...host.stats },
    }),
  )
  return { batch, copies, events: [], progress: [], hostVarReads: [], isUnchanged: true }
}

/** Returns a read-only view of the run for a trial. The hosts of other batches keep their state from before the trial. */
function readOnlyRun(run: Run, trial: Trial, abortTrial: () => never, isDiscarded: () => boolean): Run {
  const { copies, events, hostVarReads } = trial
  const batchHosts = new Set(copies.map(({ name }) => name))
  return {
    ...run,
    hosts: new Map([...run.hosts, ...copies.map((copy) => [copy.name, copy] as const)]),
    emit(event) {
      // Never throw for output: it arrives in a connection callback, where an exception would close the connection.
      if (event.type !== 'host_output' && (isDiscarded() || hasSideEffects(event))) abortTrial()
      events.push(event)
    },
    appliers: { for: () => async () => abortTrial() },
    effects: { before: abortTrial, count: 0 },
    progress: run.progress && recordingProgress(run.progress, trial.progress),
    trial: {
      abort: abortTrial,
      onHostVarRead(host, read, value) {
        if (!batchHosts.has(host)) hostVarReads.push({ host, read: read, value: value })
      },
    },
  }
}

/** Whether an event shows a retry, a failure or a change, any of which may affect the state that later batches see. */
function hasSideEffects(event: RunEvent): boolean {
  if (event.type === 'retrying') return true
  if (event.type === 'message') return event.level === 'error'
  return event.type === 'host_finished' && event.result.status !== 'ok' && event.result.status !== 'skipped'
}

/** Buffers the progress records of a trial until it is committed. */
function recordingProgress(progress: Progress, calls: Trial['progress']): Progress {
  return {
    isBehind: () => false,
    next: () => undefined,
    mayHaveChanged: (host, task) => progress.mayHaveChanged(host, task),
    takePending: () => [],
    pass: (...args) => void calls.push((to) => to.pass(...args)),
    begin: (...args) => void calls.push((to) => to.begin(...args)),
    done: (...args) => void calls.push((to) => to.done(...args)),
    rewindTo: (...args) => void calls.push((to) => to.rewindTo(...args)),
  }
}

/** Whether the trial's `hostvars` reads are still valid. An earlier batch may have changed those variables since. */
function areReadsValid(run: Run, { batch, hostVarReads }: Trial): boolean {
  const hostvars = taskScope(run, batch, batch.hosts[0]!).lookup(hostVarsName)!.value as Readonly<
    Record<string, object>
  >
  try {
    return hostVarReads.every(({ host, read, value }) => isSame(read(hostvars[host]!), value))
  } catch {
    return false
  }
}

function isSame(a: unknown, b: unknown): boolean {
  return Object.is(a, b) || (!isLazy(a) && !isLazy(b) && isDeepStrictEqual(a, b))
}

/** Commits a trial, as if the batch had run normally. */
function commitTrial(run: Run, { batch, copies, events, progress }: Trial): void {
  for (const [index, host] of batch.hosts.entries()) updateHost(host, copies[index]!)
  for (const record of progress) record(run.progress!)
  for (const event of events) run.emit(event)
}

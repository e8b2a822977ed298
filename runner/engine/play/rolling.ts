import type { Batch, Run } from '../context.js'
import { finishUnchanged } from './unchanged-batches.js'

/** Runs the play's tasks on one batch. Returns true if the run must end, after a fatal failure or with no hosts left. */
export type RunBatch = (run: Run, batch: Batch) => Promise<boolean>

/** The maximum number of batches in one trial. Each batch needs a separate view of all hosts. */
const maxConcurrentBatches = 50
/** Trials stop after this many in a row finish no batch: they gain nothing when every batch has changes. */
const maxFailedTrials = 2

/** Runs the batches of a play in order, but checks unchanged batches in parallel. Returns true if the run must end. */
export async function runBatches(run: Run, batches: readonly Batch[], runBatch: RunBatch): Promise<boolean> {
  const runOne = (view: Run, batch: Batch, index: number): Promise<boolean> => {
    const hosts = batch.hosts.map((host) => host.name)
    if (batches.length > 1) view.emit({ type: 'batch_started', hosts, index: index + 1, of: batches.length })
    return runBatch(view, batch)
  }
  let next = 0
  let failedTrials = 0
  while (next < batches.length && !run.stop.aborted) {
    const first = next
    const candidates = withinForks(batches.slice(first, first + maxConcurrentBatches), run.options.forks)
    if (run.options.prefetch && candidates.length > 1 && failedTrials < maxFailedTrials) {
      next += await finishUnchanged(run, candidates, (view, batch, index) =>
        runOne(view, batch, first + index),
      )
      failedTrials = next === first ? failedTrials + 1 : 0
      if (next === first + candidates.length || run.stop.aborted) continue
    }
    const batch = batches[next]!
    if (await runOne(run, batch, next)) return true
    if (batch.end.play) return false
    next++
  }
  return false
}

/** Returns the leading batches that occupy all forks. More would only wait, and a trial keeps all its results in memory. */
function withinForks(batches: readonly Batch[], forks: number): readonly Batch[] {
  let hosts = 0
  const last = batches.findIndex((batch) => {
    hosts += batch.hosts.length
    return hosts >= forks
  })
  return last < 0 ? batches : batches.slice(0, last + 1)
}

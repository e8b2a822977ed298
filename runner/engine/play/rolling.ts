import type { Batch, Run } from '../context.js'
import { finishUnchanged } from './unchanged-batches.js'

/** Runs the play's tasks on one batch. Returns true if the run must end, after a fatal failure or with no hosts left. */
export type RunBatch = (run: Run, batch: Batch) => Promise<boolean>

/** The maximum number of batches in one trial. Each batch needs a separate view of all hosts. */
const maxConcurrentBatches = 50
/** Trials stop after this many in a row finish no batch: they gain nothing when every batch has changes. */
const maxFailedTrials = 2

/**
 * Runs the batches of a play in order. Before a batch, it tries that one and the next ones at the same time, without changes.
 * Those that turn out to need none are finished. Returns true if the run must end.
 */
export async function runBatches(run: Run, batches: readonly Batch[], runBatch: RunBatch): Promise<boolean> {
  // A trial passes its own view of the run, and a copy of the batch.
  const runOne = (view: Run, batch: Batch, index: number): Promise<boolean> => {
    const hosts = batch.hosts.map((host) => host.name)
    if (batches.length > 1) view.emit({ type: 'batch_started', hosts, index: index + 1, of: batches.length })
    return runBatch(view, batch)
  }
  let done = 0
  let failedTrials = 0
  while (done < batches.length && !run.stop.aborted) {
    const start = done
    const tried = withinForks(batches.slice(start, start + maxConcurrentBatches), run.options.forks)
    const isWorthTrial = run.options.prefetch && tried.length > 1 && failedTrials < maxFailedTrials
    if (isWorthTrial) {
      const unchanged = await finishUnchanged(run, tried, (view, copy, offset) =>
        runOne(view, copy, start + offset),
      )
      done += unchanged
      failedTrials = unchanged === 0 ? failedTrials + 1 : 0
      if (unchanged === tried.length || run.stop.aborted) continue
    }
    // This batch has a change, or was not tried.
    const batch = batches[done]!
    if (await runOne(run, batch, done)) return true
    if (batch.end.play) return false
    done++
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

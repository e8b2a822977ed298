import type { Batch, Run } from '../context.js'
import { finishUnchanged } from './unchanged-batches.js'

/** Runs the play's tasks on one batch. True where the run ends with it: a fatal failure, or no host is left. */
export type RunBatch = (run: Run, batch: Batch) => Promise<boolean>

/** How many batches are tried at once: each has its own view of all hosts. */
const maxAtOnce = 50
/** Where one batch after the other has something to change, to ask the others first gains nothing. */
const maxVainTrials = 2

/** Runs the batches of a play one after the other, but all those at once that have nothing to change. True where the run ends. */
export async function runBatches(run: Run, batches: readonly Batch[], runBatch: RunBatch): Promise<boolean> {
  const runOne = (view: Run, batch: Batch, index: number): Promise<boolean> => {
    const hosts = batch.hosts.map((host) => host.name)
    if (batches.length > 1) view.emit({ type: 'batch_started', hosts, index: index + 1, of: batches.length })
    return runBatch(view, batch)
  }
  let next = 0
  let vainTrials = 0
  while (next < batches.length && !run.stop.aborted) {
    const first = next
    const together = batches.slice(first, first + maxAtOnce)
    if (run.options.prefetch && together.length > 1 && vainTrials < maxVainTrials) {
      next += await finishUnchanged(run, together, (view, batch, index) => runOne(view, batch, first + index))
      vainTrials = next === first ? vainTrials + 1 : 0
      if (next === first + together.length || run.stop.aborted) continue
    }
    const batch = batches[next]!
    if (await runOne(run, batch, next)) return true
    if (batch.end.play) return false
    next++
  }
  return false
}

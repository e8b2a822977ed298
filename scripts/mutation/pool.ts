import { Worker } from 'node:worker_threads'
import type { PoolRunnerInitializer } from 'vitest/node'

/** Each run leaves listeners in the thread, which slow the next runs. */
const runsPerThread = 100

let thread: Worker | undefined
let runs = 0

/**
 * A pool of Vitest that keeps a thread for many mutants. A new thread loads the program again, which takes seconds.
 * Stryker selects a mutant with a global variable, so the loaded modules stay valid.
 */
export const lastingPool: PoolRunnerInitializer = {
  name: 'lasting',
  createPoolWorker({ env, execArgv }) {
    thread ??= new Worker(new URL('worker.mjs', import.meta.url), { env, execArgv })
    const worker = thread.setMaxListeners(0)
    return {
      name: 'lasting',
      on: (event, callback) => void worker.on(event, callback),
      off: (event, callback) => void worker.off(event, callback),
      send: (message) => worker.postMessage(message),
      deserialize: (data) => data,
      start: async () => worker.ref(),
      async stop() {
        worker.unref()
        if (++runs % runsPerThread > 0) return
        thread = undefined
        await worker.terminate()
      },
    }
  },
}

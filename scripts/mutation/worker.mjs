import { parentPort } from 'node:worker_threads'
import { init, runBaseTests, setupEnvironment } from 'vitest/worker'

parentPort.setMaxListeners(0)

init({
  post: (message) => parentPort.postMessage(message),
  on: (callback) => parentPort.on('message', callback),
  off: (callback) => parentPort.off('message', callback),
  setup: setupEnvironment,
  runTests(state, traces) {
    // The previous mutant must not be active while a test file loads.
    if (globalThis.__stryker__) globalThis.__stryker__.activeMutant = undefined
    return runBaseTests('run', state, traces)
  },
  collectTests: (state, traces) => runBaseTests('collect', state, traces),
})

import type { Bench } from './bench.js'
import { bundleScript } from './bundle.js'
import { runProcess } from './process.js'

/** Measures how many conditions, strings and templates each language evaluates per second. */
export const evaluations: Bench = {
  name: 'evaluations',
  run: {
    on: 'controller',
    measure: async () => (await runProcess(['node', await bundleScript('evaluate')])).stdout,
  },
}

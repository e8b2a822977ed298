import { availableParallelism } from 'node:os'
import { configDefaults, defineConfig } from 'vitest/config'
import { LongestFirst } from './test/lab/sequence.js'
import { processTests } from './test/processes.js'

/** What tests run leaves no journal and no connection behind, and prints the same wherever it runs. */
const env = { TSPLAY_JOURNAL: 'none', TSPLAY_KEEP_CONNECTIONS: '', GITHUB_ACTIONS: '' }

/** What `expect.poll` may wait for: its own bound of a second is too short for a busy machine. */
const patient = { poll: { timeout: 20_000 } }

const unit = {
  environment: 'node',
  env,
  expect: patient,
  setupFiles: ['test/support/properties.ts'],
  // Reading the program anew for every file would take longer than most of them.
  isolate: false,
  // A bound against hanging, not a measure: a busy machine may take long.
  testTimeout: 30_000,
  hookTimeout: 30_000,
}

export default defineConfig({
  test: {
    sequence: { sequencer: LongestFirst },
    projects: [
      {
        test: {
          ...unit,
          name: 'unit',
          include: ['test/unit/**/*.test.ts'],
          exclude: [...configDefaults.exclude, ...processTests],
          // Each reads the program once: more of them than processors would only read it more often.
          maxWorkers: availableParallelism(),
        },
      },
      {
        test: {
          ...unit,
          name: 'processes',
          include: processTests,
          // Much of such a test is waiting for shells.
          maxWorkers: Math.ceil(availableParallelism() * 1.5),
          sequence: { groupOrder: 1 },
          testTimeout: 120_000,
          hookTimeout: 120_000,
        },
      },
      {
        test: {
          name: 'lab',
          include: ['test/lab/**/*.test.ts', 'test/e2e/**/*.test.ts'],
          environment: 'node',
          env,
          expect: patient,
          globalSetup: ['test/lab/setup.ts'],
          // Each has a lab of its own (test/lab/ours.ts). With more of them, programs on two processors may not run for seconds.
          maxWorkers: Number(process.env.TSPLAY_LABS) || 3,
          sequence: { groupOrder: 2 },
          // Bounds against hanging, not measures: a run of a playbook has one of its own, 280 s, and a busy machine may take long.
          testTimeout: 300_000,
          hookTimeout: 300_000,
        },
      },
    ],
  },
})

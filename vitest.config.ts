import { availableParallelism } from 'node:os'
import { resolve } from 'node:path'
import { defineConfig } from 'vitest/config'
import { v8Flags } from './scripts/bundle/v8-flags.js'
import { comparisons } from './test/differential/comparisons.js'
import { LongFirst } from './test/order.js'
import { isSlow } from './test/slow.js'

/** Runs in tests leave no journal and no connection behind, and behave the same with or without Ansible. */
const env = {
  TSPLAY_JOURNAL: 'none',
  TSPLAY_KEEP_CONNECTIONS: '',
  GITHUB_ACTIONS: '',
  TSPLAY_ANSIBLE_PLAYBOOK: 'none',
}

/** The default timeout of `expect.poll`, one second, is too short for a busy machine. */
const patient = { poll: { timeout: 20_000 } }

/** The `paths` of tsconfig.json, which the code of roles imports. */
const alias = {
  'tsplay/kit': resolve(import.meta.dirname, 'runner/library/kit.ts'),
  'tsplay/roles': resolve(import.meta.dirname, 'roles'),
  tsplay: resolve(import.meta.dirname, 'runner/library/api.ts'),
}

/** Delays the optimizing compiler as the built program does. */
const execArgv = (v8Flags[Number.parseInt(process.versions.node, 10)] ?? [])
  .map(([, tuned]) => tuned)
  .filter((flag) => flag.includes('turbofan'))

export const unit = {
  alias,
  environment: 'node',
  env,
  expect: patient,
  setupFiles: ['test/support/properties.ts', 'test/support/built-tables.ts'],
  execArgv,
  // Reading the program anew for every file would take longer than most of them.
  isolate: false,
  // A bound against hanging, not a measure: a busy machine may take long.
  testTimeout: 300_000,
  hookTimeout: 300_000,
}

const processes = {
  ...unit,
  // Much of such a test is waiting for shells.
  maxWorkers: Math.ceil(availableParallelism() * 1.5),
  sequence: { groupOrder: 1 },
}

const lab = {
  alias,
  environment: 'node',
  env,
  expect: patient,
  globalSetup: ['test/lab/setup.ts'],
  setupFiles: ['test/support/built-tables.ts'],
  execArgv,
  isolate: false,
  // These only end hanging tests. A run of a playbook has its own limit of 280 s.
  testTimeout: 300_000,
  hookTimeout: 300_000,
}

/** One file that may run for hours. Each run of a playbook and each wait in it has a limit. */
const long = {
  alias,
  environment: 'node',
  // Some earlier releases keep connections by default.
  env: { ...env, TSPLAY_KEEP_CONNECTIONS: '0' },
  testTimeout: 0,
  hookTimeout: 0,
  // The builds of earlier releases are loaded as they are.
  server: { deps: { external: [/\/dist\/runner\//] } },
}

const testsIn = (...folders: string[]): string[] => folders.map((folder) => `test/${folder}/**/*.test.ts`)

export default defineConfig({
  test: {
    sequence: { sequencer: LongFirst },
    projects: [
      {
        test: {
          ...unit,
          name: 'unit',
          include: testsIn('unit'),
          // Each reads the program once: more of them than processors would only read it more often.
          maxWorkers: availableParallelism(),
        },
      },
      { test: { ...processes, name: 'processes', include: testsIn('processes') } },
      { test: { ...processes, name: 'integration', include: testsIn('integration') } },
      {
        test: {
          ...lab,
          name: 'lab',
          include: testsIn('lab', 'e2e', ...(isSlow ? ['slow'] : [])),
          // Each worker has its own lab (test/lab/ours.ts). Its tests often wait, so four keep two cores busy.
          maxWorkers: Number(process.env.TSPLAY_LABS) || 4,
          sequence: { groupOrder: 2 },
        },
      },
      { test: { ...long, name: 'real', include: ['test/real/real.test.ts'], sequence: { groupOrder: 3 } } },
      {
        test: { ...long, name: 'compare', include: Object.values(comparisons), sequence: { groupOrder: 4 } },
      },
    ],
  },
})

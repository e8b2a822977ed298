import { readFileSync } from 'node:fs'

const subjects = JSON.parse(readFileSync(new URL('subjects.json', import.meta.url), 'utf8'))
const name = process.env.TSPLAY_SUBJECT
if (!Object.hasOwn(subjects, name)) throw new Error(`the subjects are ${Object.keys(subjects).join(', ')}`)

export default {
  mutate: subjects[name].code,
  // Most strings are the text of messages.
  mutator: { excludedMutations: ['StringLiteral'] },
  testRunner: 'vitest',
  vitest: { configFile: 'scripts/mutation/vitest.config.ts', related: false },
  concurrency: 1,
  // A constant of a module needs all tests in a new process for each mutant.
  ignoreStatic: true,
  timeoutMS: 30_000,
  dryRunTimeoutMinutes: 30,
  // Stryker would read tsconfig.json with an API that TypeScript 7 lacks.
  tsconfigFile: 'none',
  disableTypeChecks: false,
  ignorePatterns: ['/.lab*', '/.dist-*', '/dist', '/docs', '/test/recorded'],
  tempDirName: '.lab-stryker/work',
  // A later run tests only the mutants whose code or tests have changed.
  incremental: true,
  incrementalFile: `.lab-stryker/${name}.json`,
  reporters: ['clear-text', 'progress-append-only', 'html'],
  clearTextReporter: { reportTests: false, logTests: false },
  htmlReporter: { fileName: `.lab-stryker/${name}.html` },
}

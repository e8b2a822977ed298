import { resolve } from 'node:path'
import { runOrThrow } from './run.js'

const root = resolve(import.meta.dirname, '../..')
const folder = '.lab-program'

/**
 * The path of the CLI for tests that run it as a child process. It is bundled as for a release, with the V8 code cache,
 * because starting from the sources takes seconds.
 */
export const program = resolve(root, folder, 'cli.cjs')

/** Builds the bundle. It is called once for all test files. */
export const buildProgram = async (): Promise<void> => {
  const args = ['--import', 'tsx', 'scripts/bundle/bundle.ts', folder]
  await runOrThrow(process.execPath, args, { cwd: root, timeoutMs: 600_000 })
}

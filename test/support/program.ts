import { type ChildProcess, spawn } from 'node:child_process'
import { renameSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { build } from 'esbuild'

const root = resolve(import.meta.dirname, '../..')
let buildPromise: Promise<string> | undefined

/**
 * Returns the path of the CLI: the dist build if test/run.ts has just built it, otherwise a bundle made once per worker.
 * Starting from source is ten times slower, and takes half a minute on a busy machine.
 */
export function program(): Promise<string> {
  if (process.env.TSPLAY_BUILT === '1') return Promise.resolve(join(root, 'dist/runner/cli.cjs'))
  buildPromise ??= bundle(join(root, '.lab-unit', `cli-${process.env.VITEST_POOL_ID ?? 0}.mjs`))
  return buildPromise
}

async function bundle(path: string): Promise<string> {
  const temporaryPath = `${path}.${process.pid}`
  await build({
    absWorkingDir: root,
    entryPoints: ['runner/cli.ts'],
    outfile: temporaryPath,
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    target: 'node26',
    logLevel: 'warning',
  })
  renameSync(temporaryPath, path)
  return path
}

export interface StartedProgram {
  readonly child: ChildProcess
  /** The exit code, or null if the process was killed by a signal. */
  readonly ended: Promise<number | null>
  /** Like `ended`, but also waits for the output to close. Background processes may keep it open. */
  readonly closed: Promise<number | null>
  /** Returns the combined stdout and stderr so far. */
  text(): string
}

/** Starts the CLI as a child process. */
export async function startProgram(
  args: readonly string[],
  options: { readonly cwd?: string; readonly env?: NodeJS.ProcessEnv } = {},
): Promise<StartedProgram> {
  const child = spawn(process.execPath, [await program(), ...args], options)
  let text = ''
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (chunk: string) => {
      text += chunk
    })
  const [ended, closed] = ['exit', 'close'].map(
    (event) => new Promise<number | null>((resolve) => child.once(event, resolve)),
  ) as [StartedProgram['ended'], StartedProgram['closed']]
  return { child, ended, closed, text: () => text }
}

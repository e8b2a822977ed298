import { type ChildProcess, spawn } from 'node:child_process'
import { renameSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { build } from 'esbuild'

const root = resolve(import.meta.dirname, '../..')
let built: Promise<string> | undefined

/**
 * The command as it was just built, where test/run.ts says so. Else in one file, made once for each worker: to start the
 * sources takes ten times as long, on a busy machine half a minute.
 */
export function program(): Promise<string> {
  if (process.env.TSPLAY_BUILT === '1') return Promise.resolve(join(root, 'dist/runner/cli.cjs'))
  built ??= bundle(join(root, '.lab-unit', `cli-${process.env.VITEST_POOL_ID ?? 0}.mjs`))
  return built
}

async function bundle(path: string): Promise<string> {
  const written = `${path}.${process.pid}`
  await build({
    absWorkingDir: root,
    entryPoints: ['runner/cli.ts'],
    outfile: written,
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    target: 'node20',
    logLevel: 'warning',
  })
  renameSync(written, path)
  return path
}

export interface Started {
  readonly child: ChildProcess
  /** Its exit code; null if a signal ended it. */
  readonly ended: Promise<number | null>
  /** The same, once all that it printed is here. Programs that it left behind may keep its output open. */
  readonly closed: Promise<number | null>
  /** What it has printed, on either stream. */
  text(): string
}

/** Runs the command as a process of its own. */
export async function startProgram(
  args: readonly string[],
  options: { readonly cwd?: string; readonly env?: NodeJS.ProcessEnv } = {},
): Promise<Started> {
  const child = spawn(process.execPath, [await program(), ...args], options)
  let text = ''
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (chunk: string) => {
      text += chunk
    })
  const [ended, closed] = ['exit', 'close'].map(
    (event) => new Promise<number | null>((resolve) => child.once(event, resolve)),
  ) as [Started['ended'], Started['closed']]
  return { child, ended, closed, text: () => text }
}

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { program } from '../../program.js'

export interface RunningProcess {
  kill(signal: NodeJS.Signals): void
  /** The exit code, or null if a signal killed the process. */
  readonly exitCode: Promise<number | null>
  output(): string
}

/** Starts tsplay in a child process. */
export function start(args: readonly string[]): RunningProcess {
  const child = spawn(process.execPath, [program, ...args], { stdio: ['ignore', 'pipe', 'pipe'] })
  let text = ''
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk: Buffer) => {
      text = (text + chunk.toString('utf8')).slice(-20_000)
    })
  const exitCode = once(child, 'exit').then(([code]) => code as number | null)
  return { kill: (signal) => void child.kill(signal), exitCode, output: () => text }
}

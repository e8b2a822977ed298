import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process'
import { inTerminal, plainText } from './terminal.js'

/** The resource usage of a tsplay process, excluding its children. */
interface Usage {
  readonly cpuSeconds: number
  /** The peak resident memory. */
  readonly residentKiB: number
}

/** A finished process. `seconds` is measured from just before the spawn until its output is closed. */
export interface Finished {
  readonly seconds: number
  readonly code: number | null
  readonly stdout: string
  readonly stderr: string
}

export type Measured = Finished & { readonly usage: Usage }

export interface ProcessOptions {
  readonly env?: Readonly<Record<string, string>>
  /** The time after which the process and its children are killed. Defaults to ten minutes. */
  readonly timeoutMs?: number
  readonly cwd?: string
  /** Runs the process in a terminal. `stdout` then has both streams, as plain text. */
  readonly hasTerminal?: boolean
  /** In a terminal: types the line as soon as the question appears. */
  readonly answer?: readonly [question: string, line: string]
}

/** The command line that starts the built tsplay. */
const tsplay = ['node', 'dist/runner/cli.cjs'] as const

/** Options for runs that reuse the connections of the previous run. */
export const keepsConnections = { env: { TSPLAY_KEEP_CONNECTIONS: '60' } }

const root = new URL('../../', import.meta.url).pathname

/** Runs a process, by default in the repository root. @throws Error with its output if it fails or times out */
export async function runProcess(
  command: readonly string[],
  options: ProcessOptions = {},
): Promise<Finished> {
  const finished = await runUnchecked(command, options)
  if (finished.code === 0) return finished
  const end = (finished.stdout + finished.stderr).slice(-4000)
  throw new Error(`${command.join(' ')} ended with ${finished.code}:\n${end}`)
}

/** Like `runProcess`, but accepts any exit code. */
export function runUnchecked(command: readonly string[], options: ProcessOptions = {}): Promise<Finished> {
  const { env = {}, timeoutMs = 600_000, hasTerminal } = options
  const [program = '', ...args] = hasTerminal ? inTerminal(command) : command
  // Extra CA certificates would double the startup time of every Node.js process, including the bare loop.
  const { NODE_EXTRA_CA_CERTS: _, ...inherited } = process.env
  const started = performance.now()
  return new Promise((resolve, reject) => {
    const child = spawn(program, args, {
      cwd: options.cwd ?? root,
      // Timings include the SSH login, unless a benchmark explicitly keeps connections.
      env: { ...inherited, TSPLAY_KEEP_CONNECTIONS: '0', ...env },
      // A separate process group, so that a timeout can kill the children too.
      detached: true,
    })
    if (!hasTerminal) child.stdin.end()
    const output = { stdout: '', stderr: '' }
    for (const name of ['stdout', 'stderr'] as const)
      child[name].setEncoding('utf8').on('data', (text: string) => {
        output[name] += text
      })
    if (options.answer) answerOnce(child, ...options.answer)
    const timer = setTimeout(() => {
      process.kill(-child.pid!, 'SIGKILL')
      reject(new Error(`${command.join(' ')} was killed after ${timeoutMs / 1000} s`))
    }, timeoutMs)
    child.once('error', (error) => {
      clearTimeout(timer)
      reject(error)
    })
    child.once('close', (code) => {
      clearTimeout(timer)
      const seconds = (performance.now() - started) / 1000
      resolve({ ...output, ...(hasTerminal && { stdout: plainText(output.stdout) }), code, seconds })
    })
  })
}

function answerOnce({ stdin, stdout }: ChildProcessWithoutNullStreams, question: string, line: string): void {
  let recent = ''
  stdout.on('data', function listen(text: string) {
    recent = recent.slice(-question.length) + text
    if (!recent.includes(question)) return
    stdout.off('data', listen)
    stdin.write(`${line}\r`)
  })
}

const usageMark = 'tsplay-bench-usage '
/** A preload script that prints the resource usage of the process to stderr on exit. */
const usageHook = `import { writeSync } from 'node:fs'
process.on('exit', () => {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage()
  writeSync(2, '\\n${usageMark}' + [(userCPUTime + systemCPUTime) / 1e6, maxRSS].join(' ') + '\\n')
})`

/** Runs the built tsplay, and keeps its connections open for the next run. */
export async function warmConnections(args: readonly string[]): Promise<void> {
  await runTsplay(args, keepsConnections)
}

/** Runs the built tsplay in a terminal. @throws Error if it fails */
export function runTsplay(args: readonly string[], options: ProcessOptions = {}): Promise<Finished> {
  return runProcess([...tsplay, ...args], { ...options, hasTerminal: true })
}

/** Like `runTsplay`, but also returns the resource usage. This adds about 20 ms to the startup time. */
export async function measureTsplay(
  args: readonly string[],
  options: ProcessOptions = {},
): Promise<Measured> {
  const hook = `data:text/javascript,${encodeURIComponent(usageHook)}`
  const [node, ...rest] = tsplay
  const finished = await runProcess([node, '--import', hook, ...rest, ...args], {
    ...options,
    hasTerminal: true,
  })
  const [, cpu, resident] = new RegExp(`${usageMark}(\\S+) (\\d+)`).exec(finished.stdout) ?? []
  const usage = { cpuSeconds: Number(cpu), residentKiB: Number(resident) }
  return { ...finished, usage }
}

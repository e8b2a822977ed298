import assert from 'node:assert/strict'
import { appendFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { run } from '../../lab/run.js'
import { options } from './options.js'
import { expectProblem, type Refusal, type Report, readReport } from './report.js'

export interface Build {
  /** The directory that contains playbooks/ and inventories/. */
  readonly root: string
  readonly program: string
}

export const buildIn = (root: string): Build => ({ root, program: join(root, 'dist/runner/cli.cjs') })

export const testedBuild = buildIn(resolve(options.tsplay ?? resolve(import.meta.dirname, '../../..')))

export interface Call {
  readonly program: string
  readonly cwd: string
  /** The directory of playbooks.log. */
  readonly logDir: string
  readonly exitCodes: readonly number[]
  readonly env?: Readonly<Record<string, string>>
}

export interface Outcome {
  readonly code: number
  readonly stdout: string
  /** The standard output, and then the standard error. */
  readonly output: string
}

export function logRun(logDir: string, words: readonly string[], output: string, end: string): void {
  const entry = `$ ${words.join(' ')}\n${output}${end} at ${new Date().toISOString()}\n\n`
  appendFileSync(join(logDir, 'playbooks.log'), entry)
}

/** Runs tsplay, logs the run, and asserts its exit code. */
export async function runTsplay(words: readonly string[], call: Call): Promise<Outcome> {
  const variables = Object.entries(call.env ?? {}).map((entry) => entry.join('='))
  const { code, stdout, stderr } = await run(
    'env',
    [...variables, process.execPath, call.program, ...words],
    {
      cwd: call.cwd,
      timeoutMs: 1_500_000,
    },
  )
  const output = stdout + stderr
  logRun(call.logDir, words, output, `exit code ${code}`)
  assert.ok(
    code !== null && call.exitCodes.includes(code),
    `${words.join(' ')} ended with ${code}:\n${output.slice(-3000)}`,
  )
  return { code, stdout, output }
}

/** Runs tsplay, and asserts that it fails with this problem. */
export async function runFailing(
  refusal: Refusal,
  words: readonly string[],
  call: Omit<Call, 'exitCodes'>,
): Promise<Report> {
  const { stdout } = await runTsplay([...words, '--output=jsonl'], { ...call, exitCodes: [2] })
  const report = readReport(stdout)
  expectProblem(report.problems, refusal)
  return report
}

export const oneLine = (text: string): string => text.replace(/\s+/g, ' ')

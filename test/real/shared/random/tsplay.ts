import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { RunEvent, TaskInfo } from '../../../../runner/events.js'
import { exitCodes } from '../../../../runner/exit-codes.js'
import type { World } from './model.js'

export interface Outcome {
  /** Null if the run was killed. */
  readonly code: number | null
  /** Whether it has reported a change, outside check mode. */
  readonly hasChanged: boolean
  readonly errors: string
}

/** Called for each change on a host. */
export type Watcher = (host: string, kill: (signal?: NodeJS.Signals) => void, task: TaskInfo) => void

/** Runs the built program. `words` start with `apply` or a playbook. The results that are not `ok` go to playbooks.log. */
export async function tsplay(
  { cluster }: Pick<World, 'cluster'>,
  words: readonly string[],
  watch?: Watcher,
): Promise<Outcome> {
  const log = (text: string) => appendFileSync(join(cluster.dir, 'playbooks.log'), `${text}\n`)
  const argv = [cluster.build.program, ...words, '-i', cluster.inventory, '--output', 'jsonl']
  const child = spawn(process.execPath, argv, { cwd: cluster.dir, stdio: ['ignore', 'pipe', 'pipe'] })
  const timer = setTimeout(() => child.kill('SIGTERM'), 1_500_000)
  const errors: string[] = []
  let isCheck = words[0] === 'apply' || words.includes('--check')
  let hasChanged = false
  let isSignalled = false
  const kill = (signal: NodeJS.Signals = 'SIGKILL') => {
    isSignalled = child.kill(signal)
  }
  log(`$ ${words.join(' ')}`)
  child.stderr.on('data', (chunk) => errors.push(String(chunk)))
  createInterface(child.stdout).on('line', (line) => {
    // A kill can cut the last line.
    if (child.killed) return
    const event = JSON.parse(line) as RunEvent
    if (event.type === 'run_finished') isCheck = false
    if (event.type === 'message' && event.level === 'error') errors.push(event.text)
    if (event.type !== 'host_finished' || event.result.status === 'skipped') return
    const { host, status, ignored, items } = event.result
    const text = `${status} ${host}: ${event.task.name} ${items.map(({ message }) => message ?? '').join(' ')}`
    if (status !== 'ok') log(`${isCheck ? '(check) ' : ''}${text}`)
    if (['failed', 'unreachable'].includes(status) && !ignored) errors.push(text)
    if (status !== 'changed' || isCheck) return
    hasChanged = true
    watch?.(host, kill, event.task)
  })
  const [code] = (await once(child, 'close')) as [number | null]
  clearTimeout(timer)
  log(`exit code ${code}`)
  const outcome = { code, hasChanged, errors: errors.join('\n').slice(-3000) }
  assert.ok(
    code !== exitCodes.bug && (isSignalled || code !== exitCodes.interrupted),
    describe(words, outcome),
  )
  return outcome
}

export const describe = (words: readonly string[], { code, errors }: Outcome): string =>
  `${words.join(' ')} ended with ${code}\n${errors}`

/** Returns the words that run a playbook with these variables. */
export const playbook = (name: string, ...variables: string[]): string[] => [
  `${name}.yaml`,
  ...variables.flatMap((variable) => ['-e', variable]),
]

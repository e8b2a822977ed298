import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'
import { readAnsibleSettings } from '../../runner/app/options/ansible-settings.js'
import { type ProcessContext, runApp } from '../../runner/app/run.js'
import { parseOptions } from '../../runner/cli/parse-options.js'
import { InputError, Interrupted } from '../../runner/errors.js'
import type { HostStats, HostTaskResult, RunEvent } from '../../runner/events.js'
import { filesOfRun } from './shipped-files.js'

/** The result of a run, derived from its events. Diagnostics about files appear only in `stderr`. */
export interface PlaybookResult {
  readonly exitCode: number
  readonly events: readonly RunEvent[]
  readonly stdout: string
  readonly stderr: string
  /** One `task host: status` line per result, in order. */
  readonly trace: readonly string[]
  /** The output of debug tasks, as `host: text` lines. */
  readonly messages: readonly string[]
  readonly stats: Readonly<Record<string, HostStats>>
}

/** Creates a temporary directory with the given files. It is removed when the test finishes. */
export function temporaryFolder(files: Readonly<Record<string, string>> = {}): string {
  const dir = mkdtempSync(join(tmpdir(), 'tsplay-unit-'))
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }))
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, name)), { recursive: true })
    writeFileSync(join(dir, name), text)
  }
  return dir
}

/** Builds an inventory of local hosts h1, h2, … in the group `web`. Each has its number in the variable `own`. */
function localInventory(count: number): string {
  const hosts = Array.from({ length: count }, (_, i) => `    h${i + 1}: { own: ${i + 1} }`).join('\n')
  return `web:\n  vars: { ansible_connection: local }\n  hosts:\n${hosts}\n`
}

/** Runs a playbook on local hosts as the CLI does. An InputError is converted to an exit code and stderr text. */
export async function play(
  playbook: string,
  options: {
    args?: readonly string[]
    files?: Readonly<Record<string, string>>
    /** The number of hosts. 0 runs without an inventory. */
    hosts?: number
    dir?: string
    /** Prompt answers in order: text, Ctrl-C, a callback, or null to never answer. If absent, there is no terminal. */
    answers?: readonly Answer[]
    /** Simulates Ctrl-C when this text appears in the output. */
    interruptAt?: string
  } = {},
): Promise<PlaybookResult> {
  const dir = options.dir ?? temporaryFolder()
  const files = {
    'inventory.yaml': localInventory(options.hosts ?? 1),
    'play.yaml': playbook,
    ...options.files,
  }
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, name)), { recursive: true })
    writeFileSync(join(dir, name), text)
  }
  const inventory = options.hosts === 0 ? [] : ['-i', join(dir, 'inventory.yaml')]
  const args = [...inventory, ...(options.args ?? []), 'play.yaml']
  return runInFolder(dir, args, options)
}

export async function runInFolder(
  dir: string,
  args: readonly string[],
  {
    answers,
    interruptAt,
    context,
  }: { answers?: readonly Answer[]; interruptAt?: string; context?: Partial<ProcessContext> },
): Promise<PlaybookResult> {
  const pendingAnswers = [...(answers ?? [])]
  const stop = new AbortController()
  let stdout = ''
  let stderr = ''
  let exitCode: number
  try {
    const settings = existsSync(join(dir, 'ansible.cfg')) ? readAnsibleSettings({}, dir) : undefined
    exitCode = await runApp(parseOptions([...args, '--output', 'jsonl'], settings), {
      stdout: {
        write: (text) => {
          stdout += text
          if (interruptAt !== undefined && text.includes(interruptAt)) stop.abort()
        },
      },
      stderr: { write: (text) => (stderr += text) },
      colour: false,
      cwd: dir,
      files: filesOfRun(),
      ...(answers && {
        ask: async (_text, { until }) =>
          resolveAnswer(pendingAnswers.length > 0 ? pendingAnswers.shift()! : '', until),
      }),
      interrupt: () => stop.abort(),
      stop: stop.signal,
      abort: new AbortController().signal,
      ...context,
    })
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    exitCode = error.exitCode
    stderr += error.message
  }
  const events = stdout
    .split('\n')
    .filter((line) => line.startsWith('{'))
    .map((line) => JSON.parse(line) as RunEvent)
    .filter((event) => event.type !== 'message' || !event.diagnostic)
  return { exitCode, events, stdout, stderr, ...summarizeEvents(events) }
}

type Answer = string | Interrupted | null | (() => Promise<string>)

async function resolveAnswer(answer: Answer, until?: AbortSignal): Promise<string> {
  if (answer instanceof Interrupted) throw answer
  if (typeof answer === 'function') return answer()
  if (answer === null) await once(until!, 'abort')
  return answer ?? ''
}

function summarizeEvents(events: readonly RunEvent[]): Pick<PlaybookResult, 'trace' | 'messages' | 'stats'> {
  const finished = events.filter((event) => event.type === 'host_finished')
  const last = events.find((event) => event.type === 'run_finished')
  return {
    trace: finished.map(({ task, result }) => `${task.name} ${result.host}: ${result.status}`),
    messages: finished
      .filter(({ task }) => task.module === 'debug')
      .flatMap(({ result }) => messagesOf(result)),
    stats: last?.stats ?? {},
  }
}

function messagesOf(result: HostTaskResult): string[] {
  return result.items
    .filter((item) => item.status === 'ok')
    .map(
      (item) =>
        `${result.host}: ${typeof item.result.msg === 'string' ? item.result.msg : JSON.stringify(item.result.msg)}`,
    )
}

/** The files of the fact subset `slow`, which outlasts the timeouts of tests. */
export const slowFacts = {
  'roles/slow/facts/slow.ts': `import { defineFacts } from 'tsplay'
export const slow = defineFacts({ script: 'sleep 4', parse: () => 0 })`,
}

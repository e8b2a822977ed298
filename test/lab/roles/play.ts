import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parse, stringify } from 'yaml'
import { runApp } from '../../../runner/app/run.js'
import { playbookRun } from '../../../runner/cli/commands/playbook.js'
import { parseOptions } from '../../../runner/cli/parse-options.js'
import { playbookCommand } from '../../../runner/cli/playbook-commands.js'
import { InputError } from '../../../runner/errors.js'
import type { HostStats, RunEvent } from '../../../runner/events.js'
import { exitCodes } from '../../../runner/exit-codes.js'
import { filesOfRun } from '../../support/shipped-files.js'
import type { Lab } from '../lab.js'

export const root = fileURLToPath(new URL('../../..', import.meta.url))

/** The result of a playbook run. */
export interface PlayResult {
  code: number
  /** The combined stdout and stderr. */
  output: string
  events: RunEvent[]
  stats: Record<string, HostStats>
}

/** A parsed inventory that tests can edit. */
export interface ClusterInventory {
  k3s_cluster: {
    children: Record<'server' | 'agent', { hosts: Record<string, Record<string, unknown>> }>
    vars: Record<string, unknown>
  }
}

/** Reads the lab's inventory, to be edited and saved with `writeInventory`. */
export const readInventory = (lab: Lab): ClusterInventory => {
  const { k3s_cluster } = parse(readFileSync(lab.inventoryPath, 'utf8')) as ClusterInventory
  return { k3s_cluster }
}

/** Writes an inventory into the lab's directory and returns its path. */
export const writeInventory = (lab: Lab, name: string, inventory: ClusterInventory): string => {
  const path = join(lab.dir, `${name}.yaml`)
  writeFileSync(path, stringify(inventory), { mode: 0o600 })
  return path
}

/** Hooks for observing and interrupting a run. */
export interface RunHooks {
  /** Called for each event as it happens. */
  onEvent?: (event: RunEvent) => void
  /** Called with the path of each file that the run loads. */
  onRead?: (path: string) => void
  /** Answers a prompt. It gets the output so far. Without it, there is no terminal. */
  answer?: (output: string) => string | Promise<string>
  /** `stop` simulates the first Ctrl-C and `abort` the second. */
  stop?: AbortSignal
  abort?: AbortSignal
  /** The working directory. Defaults to the repository. */
  cwd?: string
}

/** The timeout of a run. It aborts the run like a second Ctrl-C, with the same exit code. */
const runTimeoutMs = 280_000

/**
 * Runs a shipped playbook by name, any playbook by absolute path, or a command: `apply` or `tsplay NAME`. It behaves like the CLI but runs in this process, which
 * avoids starting Node.js and loading the sources each time. Never rejects.
 */
export const playWatched = async (
  inventory: string,
  playbook: string,
  args: readonly string[],
  { onEvent, onRead, answer, stop, abort, cwd = root }: RunHooks = {},
): Promise<PlayResult> => {
  const path = playbook.startsWith('/') ? playbook : `playbooks/${playbook}.yaml`
  const events: RunEvent[] = []
  let output = ''
  const onOutput = (text: string): void => {
    output += text
    for (const line of text.split('\n').filter((each) => each.startsWith('{'))) {
      const event = JSON.parse(line) as RunEvent
      events.push(event)
      onEvent?.(event)
    }
  }
  const timeoutSignal = AbortSignal.timeout(runTimeoutMs)
  const withTimeout = (signal: AbortSignal | undefined) =>
    AbortSignal.any(signal ? [timeoutSignal, signal] : [timeoutSignal])
  const files = filesOfRun()
  const read: typeof files.read = (file) => {
    onRead?.(file)
    return files.read(file)
  }
  let code: number
  try {
    const argv = ['-i', inventory, '--output', 'jsonl', ...args]
    const command = playbookCommand(
      playbook === 'apply' ? playbook : (/^tsplay (.+)/.exec(playbook)?.[1] ?? ''),
    )
    code = await runApp(command ? playbookRun(command, argv, cwd).options : parseOptions([path, ...argv]), {
      stdout: { write: onOutput },
      stderr: { write: (text) => (output += text) },
      colour: false,
      cwd,
      files: { ...files, read },
      ask: answer && (async () => answer(output)),
      interrupt: () => undefined,
      stop: withTimeout(stop),
      abort: withTimeout(abort),
    })
  } catch (error) {
    output += String(error)
    code = error instanceof InputError ? error.exitCode : exitCodes.bug
  }
  const last = events.findLast((event) => event.type === 'run_finished')
  return { code, output, events, stats: { ...last?.stats } }
}

/** Runs a playbook without hooks. Never rejects. */
export const play = (inventory: string, playbook: string, ...args: string[]): Promise<PlayResult> =>
  playWatched(inventory, playbook, args)

/** Returns the number of changes on each host. */
export const changes = ({ stats }: PlayResult): Record<string, number> =>
  Object.fromEntries(Object.entries(stats).map(([host, counted]) => [host, counted.changed]))

/** Returns the distinct names of the tasks that changed something. */
export const changedTasks = ({ events }: PlayResult): string[] => [
  ...new Set(
    events.flatMap((event) =>
      event.type === 'host_finished' && event.result.status === 'changed' ? [event.task.name] : [],
    ),
  ),
]

/** Describes the failures of a run for an assertion message, or returns '' if there are none. Skips ignored errors. */
export const failures = ({ events, output, code }: PlayResult): string =>
  events
    .flatMap((event) =>
      event.type === 'host_finished' &&
      !event.result.ignored &&
      ['failed', 'unreachable'].includes(event.result.status)
        ? [`${event.task.name} on ${event.result.host}: ${event.result.items.map((i) => i.message).join()}`]
        : [],
    )
    .join('\n') || (code === 0 ? '' : output.slice(-2000))

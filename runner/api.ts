import { resolve } from 'node:path'
import { noSettings } from './app/options/ansible-settings.js'
import { type AppOptions, readOptions } from './app/options/options.js'
import { type ProcessContext, runApp } from './app/run.js'
import type { HostStats, RunEvent } from './events.js'
import type { ExitCode } from './exit-codes.js'
import { diagnosticEvent } from './report/jsonl.js'
import { diskFiles, type Files, withFile } from './syntax/files.js'
import type { Ask } from './transport/transport.js'

/** What to run, and on which hosts. Paths are relative to `cwd`. */
export interface RunOptions {
  /** Playbooks by name, as on the command line; or the plays themselves. */
  readonly playbook: string | readonly string[] | readonly object[]
  /** Inventory files or lists of hosts (`a,b,`); or the groups themselves, in the form of an inventory file. */
  readonly inventory: string | readonly string[] | object
  /** Only hosts that this pattern names. */
  readonly limit?: string
  readonly tags?: readonly string[]
  readonly skipTags?: readonly string[]
  /** Variables that win over all others. */
  readonly extraVars?: Readonly<Record<string, unknown>>
  /** Predict what would change, and change nothing. */
  readonly check?: boolean
  /** Results have the differences in changed files. */
  readonly diff?: boolean
  /** Number of hosts that run at the same time (50). */
  readonly forks?: number
  /** `false` reads nothing from a host before the turn of its task, as `--no-prefetch`. */
  readonly prefetch?: boolean
  /** User to log in as. */
  readonly user?: string
  /** File of the key to log in with. */
  readonly privateKey?: string
  /** Run tasks as another user: `true` means root. */
  readonly become?: boolean | string
  /** The current directory unless given. */
  readonly cwd?: string
  /** Directory of the journal; without it, the run is not recorded. */
  readonly journal?: string
  /** Called with everything that happens, in order; secrets are masked. */
  readonly onEvent?: (event: RunEvent) => void
  /** Answers questions, such as those of `vars_prompt`; without it, a question is an error. */
  readonly ask?: Ask
  /** Ends the run as Ctrl-C does: running tasks finish, and `always` sections run. */
  readonly signal?: AbortSignal
}

/** What a run came to. */
export interface RunResult {
  /** 0 if all went well; see docs/exit-codes.md. */
  readonly exitCode: ExitCode
  /** The recap, by host. */
  readonly stats: Readonly<Record<string, HostStats>>
}

/**
 * Runs playbooks. Nothing is printed: `onEvent` tells what happens.
 * @throws InputError with every mistake in the files, before any task runs
 */
export function run(options: RunOptions): Promise<RunResult>
/** The same with the options of the command line, and its output. */
export function run(options: AppOptions, context: ProcessContext): Promise<ExitCode>
export function run(
  options: RunOptions | AppOptions,
  context?: ProcessContext,
): Promise<RunResult | ExitCode> {
  if (context && 'playbooks' in options) return runApp({ ...laterOptions, ...options }, context)
  return runQuietly(options as RunOptions)
}

/** Options that came later: callers who list all of them need not know these. */
const laterOptions = { ansible: noSettings, reports: [], vault: {}, warnings: [] }

async function runQuietly(options: RunOptions): Promise<RunResult> {
  const { cwd = process.cwd(), onEvent, signal = new AbortController().signal } = options
  let stats: RunResult['stats'] = {}
  const handle = (event: RunEvent): void => {
    if (event.type === 'run_finished') stats = event.stats
    onEvent?.(event)
  }
  const { files, playbooks, inventories } = sources(options, cwd)
  const exitCode = await runApp(
    {
      ...appOptions(options),
      playbooks,
      inventories,
      // A program that uses the API leaves no process behind, whatever the environment says.
      keepConnectionsSeconds: undefined,
      extraVars: new Map(Object.entries(options.extraVars ?? {})),
    },
    {
      stdout: { write: () => undefined },
      stderr: { write: (text) => handle({ type: 'message', level: 'warning', text: text.trimEnd() }) },
      warn: (warning) => handle(diagnosticEvent(warning)),
      colour: false,
      reporter: { handle },
      cwd,
      files,
      journal: options.journal && resolve(cwd, options.journal),
      ask: options.ask ?? (() => Promise.reject(new Error('run() was called without `ask`'))),
      interrupt: () => undefined,
      stop: signal,
      abort: new AbortController().signal,
    },
  )
  return { exitCode, stats }
}

/** Values pass the same checks as on the command line. */
function appOptions(options: RunOptions): AppOptions {
  const { become, forks, tags, skipTags, ...rest } = options
  const given = {
    limit: rest.limit,
    tags: tags && [...tags],
    'skip-tags': skipTags && [...skipTags],
    check: rest.check,
    'no-prefetch': rest.prefetch === false,
    diff: rest.diff,
    forks: forks === undefined ? undefined : String(forks),
    user: rest.user,
    'private-key': rest.privateKey,
    become: become === undefined ? undefined : Boolean(become),
    'become-user': typeof become === 'string' ? become : undefined,
  }
  const said = Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined))
  return readOptions(said as Parameters<typeof readOptions>[0], [])
}

/** Plays and groups that are no files become some, which only this run has. */
function sources({ playbook, inventory }: RunOptions, cwd: string) {
  let files: Files = diskFiles()
  const named = (given: unknown, name: string): string[] => {
    const list = [given].flat()
    if (list.every((each) => typeof each === 'string')) return list
    files = withFile(files, resolve(cwd, name), { path: name, text: JSON.stringify(given, null, 2) })
    return [resolve(cwd, name)]
  }
  const playbooks = named(playbook, 'playbook of run()')
  const inventories = named(inventory, 'inventory of run()').map((each) =>
    each.includes(',') ? each : resolve(cwd, each),
  )
  return { files, playbooks, inventories }
}

import { resolve } from 'node:path'
import { noSettings } from './app/options/ansible-settings.js'
import { type AppOptions, readOptions } from './app/options/options.js'
import { type ProcessContext, runApp } from './app/run.js'
import type { HostStats, RunEvent } from './events.js'
import type { ExitCode } from './exit-codes.js'
import { diagnosticEvent } from './report/jsonl.js'
import { diskFiles, type Files, withFile } from './syntax/files.js'
import type { Ask } from './transport/transport.js'

/** The options of `run`. Paths are relative to `cwd`. */
export interface RunOptions {
  /** Playbook names, as on the command line, or a list of plays as objects. */
  readonly playbook: string | readonly string[] | readonly object[]
  /** Inventory files, host lists (`a,b,`), or an object with the structure of an inventory file. */
  readonly inventory: string | readonly string[] | object
  /** Restricts the run to hosts that match this pattern. */
  readonly limit?: string
  readonly tags?: readonly string[]
  readonly skipTags?: readonly string[]
  /** Variables that override all others. */
  readonly extraVars?: Readonly<Record<string, unknown>>
  /** Predicts the changes without applying them. */
  readonly check?: boolean
  /** Includes file differences in the results. */
  readonly diff?: boolean
  /** The number of hosts that run in parallel. Defaults to 50. */
  readonly forks?: number
  /** Set to `false` to query hosts only when a task runs, like `--no-prefetch`. */
  readonly prefetch?: boolean
  /** The SSH user. */
  readonly user?: string
  /** The path of the SSH private key. */
  readonly privateKey?: string
  /** The user to run tasks as. `true` means root. */
  readonly become?: boolean | string
  /** Defaults to the current directory. */
  readonly cwd?: string
  /** The journal directory. If omitted, the run is not recorded. */
  readonly journal?: string
  /** Called with each event, in order. Secrets are masked. */
  readonly onEvent?: (event: RunEvent) => void
  /** Answers prompts, such as `vars_prompt`. If omitted, a prompt is an error. */
  readonly ask?: Ask
  /** Interrupts the run like Ctrl-C: running tasks finish, and `always` sections still run. */
  readonly signal?: AbortSignal
}

/** The result of a run. */
export interface RunResult {
  /** 0 on success; see docs/errors.md#exit-codes. */
  readonly exitCode: ExitCode
  /** The recap, by host. */
  readonly stats: Readonly<Record<string, HostStats>>
}

/**
 * Runs playbooks without printing anything. Use `onEvent` to follow the progress.
 * @throws InputError with all errors in the input files, before any task runs
 */
export function run(options: RunOptions): Promise<RunResult>
/** Runs playbooks with the options and the output of the command line. */
export function run(options: AppOptions, context: ProcessContext): Promise<ExitCode>
export function run(
  options: RunOptions | AppOptions,
  context?: ProcessContext,
): Promise<RunResult | ExitCode> {
  if (context && 'playbooks' in options) return runApp({ ...optionDefaults, ...options }, context)
  return runQuietly(options as RunOptions)
}

/** Defaults for options added after the first release, so that existing callers need not pass them. */
const optionDefaults = { ansible: noSettings, reports: [], vault: {}, warnings: [] }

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
      // An API call must not leave a background process behind, even if the environment asks for one.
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
      canAsk: options.ask !== undefined,
      ask: options.ask ?? (() => Promise.reject(new Error('run() was called without `ask`'))),
      interrupt: () => undefined,
      stop: signal,
      abort: new AbortController().signal,
    },
  )
  return { exitCode, stats }
}

/** Converts API options to `AppOptions`, with the same validation as on the command line. */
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
  const definedOptions = Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined))
  return readOptions(definedOptions as Parameters<typeof readOptions>[0], [])
}

/** Resolves the playbooks and inventories. Plays and groups passed as objects become in-memory files. */
function sources({ playbook, inventory }: RunOptions, cwd: string) {
  let files: Files = diskFiles()
  const toPaths = (given: unknown, name: string): string[] => {
    const list = [given].flat()
    if (list.every((each) => typeof each === 'string')) return list
    files = withFile(files, resolve(cwd, name), { path: name, text: JSON.stringify(given, null, 2) })
    return [resolve(cwd, name)]
  }
  const playbooks = toPaths(playbook, 'playbook of run()')
  const inventories = toPaths(inventory, 'inventory of run()').map((each) =>
    each.includes(',') ? each : resolve(cwd, each),
  )
  return { files, playbooks, inventories }
}

import type { Readable } from 'node:stream'
import type { z } from 'zod'
import type { Phrase } from '../../changes.js'
import type { Difference } from '../../events.js'
import { asProblem, type Problem, problemText, type Reason, withDefaultCode } from '../../problems.js'
import type { Decryption } from '../../source.js'
import type { Output, Pipes, Script } from '../../transport/transport.js'
import type { Query } from './batched-query.js'
import type { RunStore } from './run-store.js'

/** The output and exit code of a script. */
export interface Completed extends Output {
  readonly code: number
}

/** The host interface available to a probe. */
export interface ProbeHost {
  readonly name: string
  /** The user that scripts run as, after `become`. */
  readonly user: string
  /** State shared within the run. Undefined outside of a run. */
  readonly store?: RunStore | undefined
  /**
   * Runs a script and accepts any exit code.
   * @throws HostError if there is no exit code because of a signal, a timeout or a lost connection
   */
  run(script: Script): Promise<Completed>
  /**
   * Runs a read-only script that must exit with 0. Concurrent queries of the same kind are batched if possible.
   * @throws ModuleFailure with the script's stderr, so that a failed probe is never mistaken for "absent"
   */
  query(query: Query): Promise<Completed>
  /** Returns another host of the run, which is connected on its first use. If it is lost, its scripts throw a ModuleFailure. */
  peer?(name: string): ProbeHost
}

/** The host interface available to `apply`. */
export interface ApplyHost extends ProbeHost {
  /** Streams bytes into a new file with mode 0600. */
  upload(content: Readable | Buffer, path: string): Promise<void>
  /** Runs a script whose input or output may have any size. The task's timeout does not apply. @throws as `run` does */
  stream?(script: Script, pipes: Pipes): Promise<Completed>
  peer?(name: string): ApplyHost
  /** Runs a cleanup script, even after the task has timed out or the run was interrupted. Never rejects. */
  cleanUp(script: Script): Promise<void>
  /** Whether the user has interrupted the run. A module with several steps then starts no further one. */
  isInterrupted?(): boolean
  /** Tells the user what a long task waits for now, such as `chart shop/web`. */
  waitsFor?(subject: string): void
}

export interface RenderOptions {
  /** The name of the template in the task. */
  readonly src?: string | undefined
  /** Jinja options by name. If any is set, the template is rendered as Jinja. */
  readonly syntax?: Readonly<Record<string, string | boolean>>
  /** The value of `template_destpath` in the template. */
  readonly dest?: string
}

/** The controller API available to a module before it probes a host. */
export interface Controller {
  /** Finds a file as Ansible does: in the role's `files/` or `templates/`, then the role, then the playbook's directory. */
  find(kind: 'files' | 'templates', path: string): string
  readFile(path: string): Promise<Buffer>
  stream(path: string): Readable
  /** Returns a file's size in bytes and hex SHA-256, cached for the command. */
  digest(path: string): Promise<{ size: number; sha256: string }>
  /** Whether reading the file decrypts a vault. Its content must then stay out of all output. */
  isSecret?(path: string): boolean
  /** Decrypts texts with the run's vault passwords, or with sops. */
  readonly decryption?: Decryption | undefined
  /** The base directory for relative paths of files written on the controller. Defaults to the current directory. */
  readonly outputDirectory?: string | undefined
  /** Reads files as stored, without decrypting those that ansible-vault encrypted. */
  readonly encrypted?: Pick<Controller, 'readFile' | 'stream' | 'digest'>
  /** Renders a template on the controller with the task's variables. */
  render(path: string, options?: RenderOptions): string
}

/**
 * A host resource that a task requires or provides, as `kind:name`: `file:/etc/x`, `unit:k3s.service`, `command:ufw`,
 * `package:ufw` or `user:debian`. `*` means resources that cannot be predicted, such as those a package or command creates.
 * `package:*` means any package, as a new repository may have.
 */
export type Resource = string

/** A planned change. `data` is passed on to `apply`. */
export interface Change<C = undefined> {
  /** What changes: `{ action: 'create', subject: '/etc/x' }`, or a short phrase such as `restart nginx`. */
  readonly summary: readonly Phrase[]
  readonly differences?: readonly Difference[]
  /** The data by which a saved plan recognizes this change. Default: the arguments and the differences. */
  readonly content?: unknown
  /** Resources that do not exist yet. Applying fails unless an earlier task provides them. */
  readonly requires?: readonly Resource[]
  readonly provides?: readonly Resource[]
  /**
   * Set if applying only waits, so that it changes nothing and reports `ok`. `true` waits for an event that may never occur, such
   * as an open port or a ready node, so check mode cannot predict the outcome. `time` ends by itself, as a fixed duration does.
   */
  readonly waits?: true | 'time'
  readonly data: C
}

/** The fields of a registered result, such as `rc`, `stdout` or `stat`. The engine sets `changed` and `failed`. */
export type ResultFields = Readonly<Record<string, unknown>>

/** A module's user documentation, shown by `tsplay doc NAME`. */
export interface ModuleDoc {
  readonly summary: string
  readonly description?: string
  /** Example tasks in YAML, one per entry. */
  readonly examples: readonly string[]
}

/** How the engine may schedule a module's work. */
export interface ModuleScheduling {
  /**
   * Whether the module supports `async`. This requires that `apply` runs a single script and derives its result from that
   * script's output and exit code.
   */
  readonly canDetach?: true
  /**
   * Whether scripts may run concurrently when several hosts delegate to the same one. Set by modules that wait or run the user's
   * commands. Other modules' scripts run one at a time, because they could change the same file, user or package.
   */
  readonly canOverlap?: true
  /** Whether the module only reads or waits, so that `--resume` may run it again. */
  readonly neverChanges?: true
  /** Whether `apply` may run without the host lock, even while another run holds it. */
  readonly ignoresLock?: true
  /** Whether the module waits for the host to come up. Connection errors then reach the module instead of failing the task. */
  readonly awaitsHost?: true
}

/** When a module's probe may run before the task's turn, and how long its result is valid. */
export interface ModulePrefetching<S, C> {
  /**
   * Whether the probe may be sent early, together with those of preceding tasks. Its result is used if none of those tasks
   * changes anything. The probe must be quick, never wait, and read only state that this host's tasks or manual edits change.
   */
  readonly canPrefetch?: true
  /** Whether the probe sends a user-defined request that may have side effects. It never runs early, even in loops or batches. */
  readonly probeHasEffects?: true
  /**
   * Returns the probed paths, if the probe's result depends only on them and each is a regular file or is missing from an
   * existing directory. The result then stays valid after other files are written.
   */
  filesRead?(state: S): readonly string[] | undefined
  /** Returns all files and directories that `apply` creates or replaces, if it changes nothing else on the host. */
  filesWritten?(change: Change<C>): readonly string[] | undefined
}

/** The differences in a module's arguments and results when it runs in an Ansible task. */
export interface AnsibleForms {
  /** Maps Ansible's alternative argument names to the canonical ones. */
  readonly aliases?: Readonly<Record<string, string>>
  /** The argument that Ansible's free form `module: text` sets, as for `command`. */
  readonly freeForm?: string
  /** Argument defaults for Ansible tasks, if they differ from the schema's. */
  readonly ansibleDefaults?: Readonly<Record<string, unknown>>
  /**
   * Returns whether `src` is a path on the host, for modules whose schema cannot express that. `text` means that a relative path
   * is not resolved against the working directory.
   */
  sourceOnHost?(given: Readonly<Record<string, unknown>>): 'path' | 'text' | undefined
  /** Values of path arguments that are not relative paths, such as `none` for a mount point. */
  readonly pathKeywords?: readonly string[]
  /** Returns result fields that exist only for Ansible tasks, or that have a different meaning in them. */
  ansibleFields?(fields: ResultFields, differences: readonly Difference[]): ResultFields
  /** Returns the `diff` field that Ansible tasks register in diff mode, if it is not a list of before/after pairs. */
  ansibleDiff?(differences: readonly Difference[], fields: ResultFields): unknown
}

/**
 * A module brings one kind of host resource to a desired state in at most two round trips: `probe` reads the current state,
 * `diff` plans the change and `apply` makes it. The engine never calls `apply` in check mode.
 */
export interface Module<A = unknown, S = unknown, C = unknown, Applied = ResultFields, Probed = ResultFields>
  extends ModuleScheduling,
    ModulePrefetching<S, C>,
    AnsibleForms {
  readonly name: string
  readonly doc: ModuleDoc
  /** An object schema that rejects unknown arguments. */
  readonly args: z.ZodType<A>
  /** Reads or renders files on the controller, like an Ansible action plugin. Also runs in check mode. */
  prepare?(args: A, controller: Controller): Promise<A>
  /** Reads the host's current state, in one round trip. Must not change anything. */
  probe(host: ProbeHost, args: A): Promise<S>
  /**
   * Plans the change without side effects. Returns undefined if nothing would change.
   * @throws ModuleFailure if the desired state cannot be reached
   */
  diff(args: A, state: S): Change<C> | undefined
  /**
   * Returns prerequisites that the host lacks and the probe does not check, such as an owner or a package. Called only in check
   * mode, for a planned change.
   * @throws ModuleFailure if applying would fail, or Unpredictable if that cannot be determined
   */
  findMissing?(host: ProbeHost, args: A, change: Change<C>): Promise<readonly Resource[]>
  /**
   * Applies the change, writing atomically. The returned fields override those of `result`. Return `changed: false` if applying
   * reveals that nothing changed.
   */
  apply(host: ApplyHost, args: A, change: Change<C>): Promise<Applied>
  /** Returns the result fields that do not depend on `apply`. */
  result?(args: A, state: S): Probed
  /** Whether `result` describes the planned change, so that later tasks may read it in check mode too. */
  readonly resultIsPlan?: true
}

/** A module with its type parameters erased, as the registry and the engine store it. */
// biome-ignore lint/suspicious/noExplicitAny: the engine passes a module's own values back to it and looks at none.
export type AnyModule = Module<any, any, any>

/** Keeps the types of a module's result fields for the compiler. The property is never set. */
export interface FieldTypes<Fields> {
  readonly fieldTypes?: Fields
}

/** Declares a module, inferring the types of its arguments, state, change and result. */
export function defineModule<
  A,
  S,
  C,
  Applied extends ResultFields = ResultFields,
  Probed extends ResultFields = Applied,
>(module: Module<A, S, C, Applied, Probed>): Module<A, S, C> & FieldTypes<Applied | Probed> {
  return module
}

/** Modules in JavaScript also pass a Buffer or a caught error, which may have a `cause` too. */
const isReason = (value: unknown): boolean =>
  typeof value === 'string' || (!(value instanceof Error) && typeof Object(value).cause === 'string')

/** A task failure. Its `fields` are added to the failed result. */
export class ModuleFailure extends Error {
  /** Set if the failure was foreseen. The user then sees these, and not the task. */
  problems: readonly Problem[] | undefined
  /** The code of the message, if the engine makes it a problem. */
  problemCode: string | undefined

  constructor(
    reason: Reason | readonly Reason[],
    readonly fields: ResultFields = {},
    readonly hint?: string,
  ) {
    const problems =
      typeof reason === 'object' && [reason].flat().every(isReason)
        ? [reason].flat().map(asProblem)
        : undefined
    super(problems?.map(problemText).join('; ') ?? (reason as string))
    this.name = 'ModuleFailure'
    this.problems = problems
  }

  /** Gives a code to those of its problems that have none. */
  coded(code: string): this {
    this.problemCode = code
    this.problems &&= withDefaultCode(code, this.problems)
    return this
  }

  /** Ends the message with a sentence, such as what the run has done so far. */
  concluding(sentence: string): this {
    this.message += `${this.message.includes('\n') ? '\n' : this.message.endsWith('?') ? ' ' : '. '}${sentence}`
    return this
  }
}

/** Thrown if check mode cannot predict whether applying would succeed. */
export class Unpredictable extends Error {
  constructor(message: string) {
    super(message)
    this.name = 'Unpredictable'
  }
}

/** Thrown if a script ends without an exit code. */
export class HostError extends Error {
  constructor(
    readonly kind: 'signalled' | 'timedOut' | 'aborted' | 'lost',
    message: string,
  ) {
    super(message)
    this.name = 'HostError'
  }
}

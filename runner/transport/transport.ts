import type { Readable, Writable } from 'node:stream'
import type { Secret } from '../secrets/secret.js'

/** The supported privilege escalation programs. See session/become.ts for their command lines. */
export const becomeMethods = ['sudo', 'su', 'doas'] as const
export type BecomeMethod = (typeof becomeMethods)[number]

/** Names of the local machine. */
export const localNames: ReadonlySet<string> = new Set(['localhost', '127.0.0.1', '::1'])

/**
 * Returns the connection of a host that sets none. A local name means the controller, unless the host has an address or
 * a port other than 22: such a port is forwarded to a virtual machine or a container.
 */
export function defaultConnection(name: string, variable: (name: string) => unknown): 'local' | 'ssh' {
  if (!localNames.has(name)) return 'ssh'
  const setting = (key: string): unknown => variable(`ansible_${key}`) || variable(`ansible_ssh_${key}`)
  return setting('host') || Number(setting('port') || 22) !== 22 ? 'ssh' : 'local'
}

/** The user to become on a host, and the method to use. */
export interface Become {
  readonly method: BecomeMethod
  readonly user: string
  readonly password?: Secret | undefined
}

/** How host keys are verified (docs/ssh.md). `strict` accepts only keys in known_hosts. */
export type HostKeyPolicy = 'strict' | 'accept-new' | 'off'

/** A host key that is not in known_hosts, and that the user may accept. */
export interface NewHostKey {
  /** The host as messages name it. */
  readonly host: string
  /** The host as known_hosts names it. */
  readonly name: string
  readonly fingerprint: string
}

/**
 * The connection settings from the inventory and the command line. The transport reads missing and additional settings
 * from ~/.ssh/config (docs/ssh.md).
 */
export interface Target {
  /** The inventory name of the host, used in messages. */
  readonly name: string
  readonly connection: 'ssh' | 'local'
  /** The host name as it would be passed to ssh. It is matched against `Host` lines. */
  readonly address: string
  readonly port?: number | undefined
  readonly user?: string | undefined
  /** Private keys to try before those in ~/.ssh/config. */
  readonly identityFiles: readonly string[]
  readonly password?: Secret | undefined
  readonly knownHostsFiles?: readonly string[] | undefined
  readonly hostKeyPolicy?: HostKeyPolicy | undefined
  /** The host key policy for jump hosts. They do not inherit the target's other settings. */
  readonly hopHostKeyPolicy?: HostKeyPolicy | undefined
  /** Whether the inventory sets `ansible_host_key_checking: true`. An unknown key is then no question. */
  readonly demandsKnownKey?: boolean | undefined
  /** The keys that the user has accepted, also of jump hosts. One is added to known_hosts when its host presents it. */
  readonly acceptedHostKeys?: readonly NewHostKey[] | undefined
  readonly connectTimeoutMs?: number | undefined
  /** Additional `ssh -o` options, in order. They override ~/.ssh/config. */
  readonly sshArgs?: readonly ConfigLine[] | undefined
  /** Like `ssh -F`: the file to read instead of the user and system config. `none` disables config files. */
  readonly configFile?: string | undefined
}

/** One line of an ssh_config file. `words` are the unquoted arguments; a command is kept verbatim as one word. */
export interface ConfigLine {
  /** The keyword in lowercase, with deprecated aliases resolved. */
  readonly keyword: string
  readonly words: readonly string[]
  /** The origin of the line, usually `file:line`. */
  readonly place: string
}

/**
 * A POSIX sh script with its parameters. The body must be a constant, so that it can be linted and is sent to a host only
 * once. Values are passed only as variables, which are quoted automatically.
 */
export interface Script {
  readonly body: string
  /** Variables assigned before the body runs. Secrets are masked in all output. Values must not contain NUL. */
  readonly vars?: Readonly<Record<string, string | Buffer | Secret>>
  readonly environment?: Readonly<Record<string, string>>
  /** The working directory. If the user cannot enter it, the script runs in the connection's initial directory. */
  readonly directory?: string | undefined
  /** The script's stdin. Defaults to /dev/null. */
  readonly stdin?: string | Buffer | undefined
  readonly timeoutMs?: number | undefined
  /** Whether the script is read-only, and so safe to resend after a lost connection. */
  readonly repeatable?: boolean
  /** Whether the script may change the host, and so requires the run's lock. */
  readonly exclusive?: boolean
  /** Whether the script only reads, and may run in another shell at the same time as the host's other scripts. */
  readonly independent?: boolean
}

/** The output of a script. `truncated` is set if it exceeded the size limit. */
export interface Output {
  readonly stdout: Buffer
  readonly stderr: Buffer
  readonly truncated: boolean
}

/** The result of a script. For `lost`, `sent` is true if the script may have run. */
export type Outcome =
  /** `ranMs` is the run time, excluding time spent queued behind other scripts. */
  | ({ readonly kind: 'exited'; readonly code: number; readonly ranMs?: number } & Output)
  | ({ readonly kind: 'signalled'; readonly signal: string } & Output)
  | ({ readonly kind: 'timedOut'; readonly afterMs: number } & Output)
  | { readonly kind: 'aborted' }
  | { readonly kind: 'lost'; readonly sent: boolean; readonly reason: string }

/** The ends of a streaming script on the controller. The caller ends `output`. Without it, stdout is in the outcome. */
export interface Pipes {
  readonly input?: Readable
  readonly output?: Writable
}

export interface RunOptions {
  readonly become?: Become | undefined
  /** The originating host of a delegated task. Tasks from different hosts may run concurrently. */
  readonly taskOf?: string | undefined
  readonly signal?: AbortSignal | undefined
  /** Aborting this signal cancels the script if it is waiting for another run's lock. */
  readonly stop?: AbortSignal | undefined
  readonly onOutput?: ((stream: 'stdout' | 'stderr', chunk: Buffer) => void) | undefined
}

/**
 * An open connection to one host. The scripts of one become user run sequentially, in submission order. Scripts that other
 * hosts have delegated run concurrently with them.
 */
export interface Connection {
  /** The login user. */
  readonly user: string
  /** False once the connection is lost or closed. */
  readonly isOpen?: boolean
  /**
   * Runs a script. A lost connection is returned as an outcome, but failing to get a shell or to become a user throws.
   * @throws ConnectError 'shell', 'become' or 'locked'; QuoteError on NUL
   */
  run(script: Script, options?: RunOptions): Promise<Outcome>
  /**
   * Acquires the run's lock, as an exclusive script would, unless the user's shell already holds it.
   * @returns the outcome of the attempt, or undefined if none was needed
   * @throws the same errors as `run`
   */
  lock?(options?: RunOptions): Promise<Outcome | undefined>
  /**
   * Streams content to a new file with mode 0600, on a dedicated channel and with bounded memory. Fails if the file exists.
   * On failure, the partial file is removed if the host is reachable. An uploaded file that is not moved away is removed
   * when the connection closes.
   * @throws the same errors as `run`, or an error from the content stream
   */
  upload(content: Readable | Buffer, path: string, options?: RunOptions): Promise<Outcome>
  /**
   * Runs a script on a dedicated channel, with bounded memory and without a time limit. It is aborted if `output` closes.
   * @throws the same errors as `run`, or an error from `input`
   */
  stream?(script: Script, pipes: Pipes, options?: RunOptions): Promise<Outcome>
  close(): Promise<void>
  /** Releases the connection, keeping it open for the next run if possible. */
  leave?(): Promise<void>
}

export interface Transport {
  /** @throws ConnectError */
  connect(target: Target, signal?: AbortSignal): Promise<Connection>
  /** Closes the connections that earlier runs kept open, to one host or to all hosts. */
  closeKept?(host?: string): Promise<void>
  /** Call it after all connections have been released or closed. */
  close?(): Promise<void>
}

/** Prompts the user on the terminal until `until` aborts. @throws Error with the reason if there is no terminal */
export type Ask = (text: string, options: { private: boolean; until?: AbortSignal }) => Promise<string>

export type ConnectErrorCode =
  | 'dns'
  | 'refused'
  | 'timeout'
  | 'unreachable'
  | 'host-key-unknown'
  | 'host-key-changed'
  | 'host-key-revoked'
  | 'auth'
  | 'key-file'
  | 'shell'
  | 'become'
  | 'config'
  | 'proxy'
  | 'closed'
  | 'locked'

/** Whether no SSH server has answered, as when the host is switched off. */
export const isNoAnswer = (code: ConnectErrorCode | undefined): boolean =>
  code === 'dns' || code === 'refused' || code === 'timeout' || code === 'unreachable'

/** Connecting or logging in to a host failed. The message is one line, and the hint suggests a fix. */
export class ConnectError extends Error {
  constructor(
    readonly code: ConnectErrorCode,
    message: string,
    readonly hint?: string,
    readonly newKey?: NewHostKey,
  ) {
    super(message)
    this.name = 'ConnectError'
  }
}

/** Becoming another user needs a password, and none was tried. */
export class PasswordRequired extends ConnectError {}

/** The limit on failed logins. A booting host may briefly refuse them, but more attempts could lock the account. */
export const maxRejectedLogins = 3

/** Strips the collection prefix: `ansible.builtin.sudo` becomes `sudo`. */
export const shortPluginName = (name: string): string =>
  name.replace(/^(?:ansible\.\w+|community\.general)\./, '')

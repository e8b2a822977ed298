import type { Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import {
  type Become,
  ConnectError,
  type Connection,
  type Outcome,
  PasswordRequired,
  type Pipes,
  type RunOptions,
  type Script,
} from '../transport.js'
import type { Remote } from './channel.js'
import { checkLock } from './host-lock.js'
import type { SessionOutcome } from './job.js'
import { killScript } from './kill.js'
import { hasEnded, type LockHolder, releaseScript } from './lock-holder.js'
import { onAbort } from './on-abort.js'
import { openSession } from './open.js'
import { sameGroups } from './same-groups.js'
import type { Session, SessionOptions } from './session.js'
import { ShellScheduler } from './shell-choice.js'
import { streamScript } from './stream.js'
import { uploadFile, uploadInChunks } from './upload.js'

/** Options of a host connection. Tests override the output limit and the grace period. */
export type ConnectionOptions = Pick<
  SessionOptions,
  'outputLimit' | 'killGraceMs' | 'lock' | 'removeStaleUploads' | 'onLockUnavailable'
>

/** A persistent shell of one become user. The entry exists while the shell is still opening. */
interface UserShell {
  readonly user: string
  readonly become: Become | undefined
  readonly opened: Promise<Session>
  session: Session | undefined
  lacksPassword?: boolean
}

const killTimeoutMs = 15_000
/** The timeout for releasing a dead run's lock. It is long because that run's connection must first be silent for a while. */
const releaseTimeoutMs = 60_000
const removeTimeoutMs = 4000
const sessionTries = 3
const sessionLimitTries = 5
const sessionLimitPauseMs = 100

/**
 * A connection to one host. It has one persistent shell per become user, or several if other hosts delegate tasks to it.
 * Shells open on demand and reopen after they exit. A script is retried in a new shell only if it definitely did not start.
 */
export class HostConnection implements Connection {
  readonly user: string
  readonly #remote: Remote
  readonly #options: ConnectionOptions
  readonly #reconnect: ((signal: AbortSignal) => Promise<Remote>) | undefined
  readonly #shells = new Map<string, UserShell>()
  readonly #schedulers = new Map<string, ShellScheduler>()
  readonly #closing = new AbortController()
  /** Shells that hold the run's lock. */
  readonly #locked = new WeakSet<Session>()
  #closed = false
  #mayHaveChanged = false

  /** `reconnect` opens a second connection, to kill a script or release a lock when this one has no free session. */
  constructor(
    remote: Remote,
    user: string,
    options: ConnectionOptions = {},
    reconnect?: (signal: AbortSignal) => Promise<Remote>,
  ) {
    this.user = user
    this.#remote = remote
    this.#options = options
    this.#reconnect = reconnect
  }

  get isOpen(): boolean {
    return this.#lostReason() === undefined
  }

  async run(script: Script, options: RunOptions = {}): Promise<Outcome> {
    this.#mayHaveChanged ||= script.exclusive === true
    const { become, taskOf = '' } = options
    const queue = script.independent && !script.exclusive ? Symbol() : taskOf
    const scheduler = this.#schedulerFor(userOf(become))
    for (let tries = 0; tries < sessionTries; tries++) {
      if (options.signal?.aborted) return { kind: 'aborted' }
      const shell = scheduler.acquire(queue)
      try {
        const outcome = await this.#runIn(shell, script, options)
        if (outcome.kind !== 'notStarted') return outcome
      } catch (error) {
        if (shell === 0 || !isRefusedChannel(error)) throw error
        scheduler.markRefused(shell)
      } finally {
        scheduler.release(shell, queue)
      }
    }
    const reason = this.#lostReason() ?? 'the shell on the host ended before the script could start'
    return { kind: 'lost', sent: false, reason }
  }

  async #runIn(shell: number, script: Script, options: RunOptions): Promise<SessionOutcome> {
    const session = await this.#unlessLost(() => this.#session(options.become, shell))
    if ('kind' in session) return session
    const outcome = await this.#unlessLost(() => session.run(script, options))
    if (outcome.kind === 'lost') return { ...outcome, reason: this.#lostReason() ?? outcome.reason }
    if (outcome.kind !== 'notStarted' && script.exclusive && this.#options.lock) {
      checkLock(outcome, this.#options.lock)
      this.#locked.add(session)
    }
    return outcome
  }

  #schedulerFor(user: string): ShellScheduler {
    return this.#schedulers.getOrInsertComputed(user, () => new ShellScheduler(this.#remote.maxShells))
  }

  async lock(options: RunOptions = {}): Promise<Outcome | undefined> {
    if (!this.#options.lock) return undefined
    const user = userOf(options.become)
    for (const userShell of this.#shells.values())
      if (userShell.user === user && userShell.session?.alive && this.#locked.has(userShell.session))
        return undefined
    return this.run({ body: ':', exclusive: true }, options)
  }

  async upload(content: Readable | Buffer, path: string, options: RunOptions = {}): Promise<Outcome> {
    if (options.signal?.aborted) return { kind: 'aborted' }
    return this.#unlessLost(async () => {
      // Opening the shell first also verifies the become password, which must not be tried on two channels.
      const session = await this.#session(options.become)
      session.removeOnExit(path)
      try {
        const outcome = await this.#send(content, path, options)
        // A failed upload wrote nothing, so an existing file at this path must not be removed.
        if (outcome.kind === 'exited' && outcome.code !== 0) session.cancelRemoval(path)
        else if (outcome.kind !== 'exited') await this.#removePartialUpload(path, options.become)
        return outcome
      } catch (error) {
        await this.#removePartialUpload(path, options.become)
        throw error
      }
    })
  }

  async stream(script: Script, pipes: Pipes, options: RunOptions = {}): Promise<Outcome> {
    if (options.signal?.aborted) return { kind: 'aborted' }
    return this.#unlessLost(async () => {
      await this.#session(options.become)
      return streamScript(this.#remote, script, pipes, options)
    })
  }

  async #send(content: Readable | Buffer, path: string, options: RunOptions): Promise<Outcome> {
    try {
      return await uploadFile(this.#remote, content, path, options)
    } catch (error) {
      if (!isRefusedChannel(error)) throw error
      return uploadInChunks((script) => this.run(script, options), content, path)
    }
  }

  /** Removes a partial upload. Deliberately ignores the abort signal that interrupted the upload. */
  async #removePartialUpload(path: string, become: Become | undefined): Promise<void> {
    if (this.#lostReason() !== undefined) return
    const removed = this.run({ body: 'rm -f -- "$path"', vars: { path } }, { become }).catch(() => undefined)
    await Promise.race([removed, sleep(removeTimeoutMs, undefined, { ref: false })])
  }

  async close(): Promise<void> {
    this.#end()
    await this.#remote.close()
  }

  async leave(): Promise<void> {
    const keepsOpen = this.#remote.leave && this.isOpen && (await this.#hasCurrentGroups())
    this.#end()
    await (keepsOpen ? this.#remote.leave!() : this.#remote.close())
  }

  #end(): void {
    this.#closed = true
    this.#closing.abort()
    for (const userShell of this.#shells.values()) void userShell.session?.close()
  }

  /** Whether the login still has its user's current groups. Group membership is fixed at login time. */
  async #hasCurrentGroups(): Promise<boolean> {
    if (this.user === 'root' || !this.#mayHaveChanged) return true
    // Reuse any idle shell: opening a new one would take longer than the rest of the shutdown.
    const open = [...this.#shells.values()].find(({ session }) => session?.idle)
    const outcome = await this.run(sameGroups(this.user), { become: open?.become })
    return outcome.kind === 'exited' && outcome.code === 0
  }

  #lostReason(): string | undefined {
    return this.#closed ? 'the connection was closed' : this.#remote.lostReason()
  }

  /** Runs `work`, and converts a closed connection to a `lost` outcome with `sent: false`. */
  async #unlessLost<T>(work: () => Promise<T>): Promise<T | Extract<Outcome, { kind: 'lost' }>> {
    const reason = this.#lostReason()
    if (reason !== undefined) return { kind: 'lost', sent: false, reason }
    try {
      return await work()
    } catch (error) {
      if (error instanceof ConnectError && error.code === 'closed')
        return { kind: 'lost', sent: false, reason: this.#lostReason() ?? error.message }
      throw error
    }
  }

  /**
   * Returns a persistent shell for a become user. Deliberately not async: all callers must await the same promise, so that
   * they resume in call order.
   */
  #session(become: Become | undefined, shell = 0): Promise<Session> {
    const user = userOf(become)
    const key = `${user} ${shell}`
    const known = this.#shells.get(key)
    const hasNewPassword = known?.lacksPassword && become?.password !== undefined
    if (known && known.session?.alive !== false && !hasNewPassword) return known.opened
    // Open further shells only after the first one has verified the password.
    const opened =
      shell === 0
        ? this.#open(become)
        : this.#session(become).then(() => openSession(this.#remote, become, this.#sessionOptions(become)))
    const userShell: UserShell = { user, become, opened, session: undefined }
    this.#shells.set(key, userShell)
    userShell.opened.then(
      (session) => {
        userShell.session = session
      },
      (error: unknown) => {
        userShell.lacksPassword = error instanceof PasswordRequired
        // Cache a become failure, because a second password attempt could lock the account.
        const refused = error instanceof ConnectError && error.code === 'become'
        if (!refused && this.#shells.get(key) === userShell) this.#shells.delete(key)
      },
    )
    return userShell.opened
  }

  /**
   * Opens a shell. If the host's session limit is reached, closes idle shells and retries. Several attempts may be needed,
   * because sshd counts a session until it has reaped the shell.
   */
  async #open(become: Become | undefined): Promise<Session> {
    const options = this.#sessionOptions(become)
    for (let tries = 1; ; tries++) {
      try {
        return await openSession(this.#remote, become, options)
      } catch (error) {
        if (!isRefusedChannel(error) || tries >= sessionLimitTries) throw error
        const idle = [...this.#shells.values()].flatMap(({ session }) => (session?.idle ? [session] : []))
        await Promise.all(idle.map((session) => session.close()))
        await sleep(sessionLimitPauseMs)
      }
    }
  }

  #sessionOptions(become: Become | undefined): SessionOptions {
    const lock = this.#options.lock && {
      ...this.#options.lock,
      deadAfterSeconds: this.#remote.deadAfterSeconds,
    }
    return {
      ...this.#options,
      lock,
      kill: (victim) => this.#runInSecondShell(killScript(victim), become, killTimeoutMs),
      onLockWait: (holder) => void this.#releaseStaleLock(holder, become),
    }
  }

  /** Releases the lock of a local run whose process has exited, if the host has not yet noticed the broken connection. */
  async #releaseStaleLock(holder: LockHolder, become: Become | undefined): Promise<void> {
    if (!hasEnded(holder)) return
    await this.#runInSecondShell(releaseScript(holder, this.#options.lock?.folder), become, releaseTimeoutMs)
  }

  /** Runs a script in a second shell of the same user. Uses a second connection if sshd refuses another session. */
  async #runInSecondShell(script: Script, become: Become | undefined, ms: number): Promise<boolean> {
    try {
      return await runOnce(this.#remote, script, become, ms)
    } catch (error) {
      if (!isRefusedChannel(error) || !this.#reconnect) return false
    }
    try {
      const remote = await this.#reconnect(this.#closing.signal)
      const close = onAbort(this.#closing.signal, () => void remote.close())
      const isDone = await runOnce(remote, script, become, ms).catch(() => false)
      close()
      await remote.close()
      return isDone
    } catch {
      return false
    }
  }
}

const userOf = (become: Become | undefined): string => (become ? `${become.method} ${become.user}` : '')

/** Runs a script in a temporary shell and returns whether it succeeded. @throws ConnectError if no shell can be opened */
async function runOnce(
  remote: Remote,
  script: Script,
  become: Become | undefined,
  ms: number,
): Promise<boolean> {
  const session = await openSession(remote, become, { kill: async () => false })
  const timer = setTimeout(() => void session.close(), ms)
  const outcome = await session.run(script).finally(() => clearTimeout(timer))
  void session.close()
  return outcome.kind === 'exited' && outcome.code === 0
}

/** Whether the host refused a channel. `Remote.exec` throws this error before anything has run. */
function isRefusedChannel(error: unknown): boolean {
  return error instanceof ConnectError && error.code === 'shell'
}

import { setTimeout as sleep } from 'node:timers/promises'
import type { Channel } from './channel.js'
import type { Job } from './job.js'
import type { KillTarget } from './kill.js'

export interface KillOptions {
  /** Kills processes on the host through a separate session. Resolves to false on failure. */
  readonly kill: (victim: KillTarget) => Promise<boolean>
  /** How long to wait for a killed script to exit before abandoning the session, in ms. */
  readonly killGraceMs?: number
}

/** The reaper's live view of a session. */
interface Shell {
  /** Returns the unfinished jobs in order. */
  jobs(): readonly Job[]
  /** Returns the shell's pid, or 0 if it is not known yet. */
  pid(): number
  ended(): boolean
}

/** Kills a session's aborted and timed-out scripts. If that fails, kills the shell itself. */
export class Reaper {
  readonly #channel: Channel
  readonly #options: KillOptions
  readonly #shell: Shell
  #isBusy = false
  #killing: Promise<unknown> = Promise.resolve()

  constructor(channel: Channel, options: KillOptions, shell: Shell) {
    this.#channel = channel
    this.#options = options
    this.#shell = shell
  }

  /** Resolves when all processes of the latest kill have exited. */
  get done(): Promise<unknown> {
    return this.#killing
  }

  /**
   * Kills the jobs that have a kill reason. If all jobs are aborted, kills the shell, so that pipelined scripts never start.
   * Otherwise a job that has not started yet is killed when it starts.
   */
  async killMarked(): Promise<void> {
    if (this.#shell.ended() || this.#isBusy) return
    const jobs = this.#shell.jobs()
    const head = jobs[0]
    if (!head) return
    // The first job may not have begun because the shell is waiting for the lock.
    const isWaiting = jobs.length > 1 || head.state !== 'begun'
    if (isWaiting && jobs.every((job) => job.killReason === 'aborted')) await this.#killShell()
    else if (head.killReason !== undefined && head.state === 'begun') await this.killJob(head)
  }

  async killJob(job: Job): Promise<void> {
    if (this.#isBusy || this.#shell.ended()) return
    if (job.pid === 0) return this.#killShell()
    const isPending = () => this.#shell.jobs().includes(job)
    this.#isBusy = true
    const killed = await this.#kill(job.pid)
    if (killed && isPending()) await this.#until(() => !isPending())
    this.#isBusy = false
    if (isPending()) await this.#killShell()
    else await this.killMarked()
  }

  async #killShell(): Promise<void> {
    if (this.#isBusy || this.#shell.ended()) return
    this.#isBusy = true
    await this.#until(() => this.#shell.pid() !== 0)
    if (this.#shell.pid() === 0) return this.#channel.close()
    if (!(await this.#kill(null))) this.#channel.signal('KILL')
    await this.#until(() => this.#shell.ended())
    this.#channel.close()
  }

  #kill(child: number | null): Promise<boolean> {
    const killing = this.#options.kill({ parent: this.#shell.pid(), child })
    this.#killing = killing
    return killing
  }

  /** Waits until `condition` is true, the shell exits or the grace period expires. */
  async #until(condition: () => boolean): Promise<void> {
    const deadline = Date.now() + (this.#options.killGraceMs ?? 5000)
    while (!condition() && !this.#shell.ended() && Date.now() < deadline) await sleep(20)
  }
}

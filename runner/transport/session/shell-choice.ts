/** Matches Ansible's default of 5 forks, and leaves room for uploads within sshd's default limit of 10 sessions. */
const defaultShells = 5

/** The host that sends a script, or a symbol of its own for an independent script. */
type Queue = string | symbol

/**
 * Assigns scripts to one user's persistent shells. A host's scripts stay in order: while one is in flight, the next goes to
 * the same shell. Scripts that different hosts send through `delegate_to` run concurrently, as do independent ones.
 */
export class ShellScheduler {
  /** For each shell, the number of in-flight scripts per queue. */
  readonly #inFlight: Map<Queue, number>[] = []
  #maxShells: number

  constructor(maxShells = defaultShells) {
    this.#maxShells = maxShells
  }

  /** Picks a shell for a new script and returns its index. */
  acquire(queue: Queue): number {
    const shell = this.#pickShell(queue)
    const scripts = this.#inFlight[shell]!
    scripts.set(queue, (scripts.get(queue) ?? 0) + 1)
    return shell
  }

  /** Records that a script has finished. */
  release(shell: number, queue: Queue): void {
    const scripts = this.#inFlight[shell]!
    const remaining = scripts.get(queue)! - 1
    if (remaining > 0) scripts.set(queue, remaining)
    else scripts.delete(queue)
  }

  /** Lowers the limit after the host refused to open the shell with this index. */
  markRefused(shell: number): void {
    this.#maxShells = Math.min(this.#maxShells, shell)
  }

  #pickShell(queue: Queue): number {
    const usable = this.#inFlight.slice(0, this.#maxShells)
    const queueShell = usable.findIndex((scripts) => scripts.has(queue))
    if (queueShell >= 0) return queueShell
    const idle = usable.findIndex((scripts) => scripts.size === 0)
    if (idle >= 0) return idle
    if (usable.length < this.#maxShells) return this.#inFlight.push(new Map()) - 1
    const fewest = Math.min(...usable.map(({ size }) => size))
    return usable.findIndex(({ size }) => size === fewest)
  }
}

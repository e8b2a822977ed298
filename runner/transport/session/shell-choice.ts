/** Matches Ansible's default of 5 forks, and leaves room for uploads within sshd's default limit of 10 sessions. */
const defaultShells = 5

/**
 * Assigns scripts to one user's persistent shells. A host's scripts stay in order: while one is in flight, the next goes to
 * the same shell. Scripts that different hosts send through `delegate_to` run concurrently.
 */
export class ShellScheduler {
  /** For each shell, the number of in-flight scripts per originating host. */
  readonly #inFlight: Map<string, number>[] = []
  #maxShells: number

  constructor(maxShells = defaultShells) {
    this.#maxShells = maxShells
  }

  /** Picks a shell for a new script and returns its index. */
  acquire(host: string): number {
    const shell = this.#pickShell(host)
    const scripts = this.#inFlight[shell]!
    scripts.set(host, (scripts.get(host) ?? 0) + 1)
    return shell
  }

  /** Records that a script has finished. */
  release(shell: number, host: string): void {
    const scripts = this.#inFlight[shell]!
    const remaining = scripts.get(host)! - 1
    if (remaining > 0) scripts.set(host, remaining)
    else scripts.delete(host)
  }

  /** Lowers the limit after the host refused to open the shell with this index. */
  markRefused(shell: number): void {
    this.#maxShells = Math.min(this.#maxShells, shell)
  }

  #pickShell(host: string): number {
    const usable = this.#inFlight.slice(0, this.#maxShells)
    const hostShell = usable.findIndex((scripts) => scripts.has(host))
    if (hostShell >= 0) return hostShell
    const idle = usable.findIndex((scripts) => scripts.size === 0)
    if (idle >= 0) return idle
    if (usable.length < this.#maxShells) return this.#inFlight.push(new Map()) - 1
    const fewest = Math.min(...usable.map(({ size }) => size))
    return usable.findIndex(({ size }) => size === fewest)
  }
}

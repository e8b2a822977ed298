/** Matches Ansible's default of 5 forks, and leaves room for uploads within sshd's default limit of 10 sessions. */
const defaultShells = 5

/**
 * Assigns scripts to one user's persistent shells. A host's scripts stay in order: while one is in flight, the next goes to
 * the same shell. Scripts that different hosts send through `delegate_to` run concurrently.
 */
export class ShellChoice {
  /** For each shell, the number of in-flight scripts per originating host. */
  readonly #underWay: Map<string, number>[] = []
  #most: number

  constructor(maxShells = defaultShells) {
    this.#most = maxShells
  }

  /** Picks a shell for a new script and returns its index. */
  take(host: string): number {
    const shell = this.#chosen(host)
    const scripts = this.#underWay[shell]!
    scripts.set(host, (scripts.get(host) ?? 0) + 1)
    return shell
  }

  /** Records that a script has finished. */
  done(shell: number, host: string): void {
    const scripts = this.#underWay[shell]!
    const remaining = scripts.get(host)! - 1
    if (remaining > 0) scripts.set(host, remaining)
    else scripts.delete(host)
  }

  /** Lowers the limit after the host refused to open the shell with this index. */
  refused(shell: number): void {
    this.#most = Math.min(this.#most, shell)
  }

  #chosen(host: string): number {
    const usable = this.#underWay.slice(0, this.#most)
    const hostShell = usable.findIndex((scripts) => scripts.has(host))
    if (hostShell >= 0) return hostShell
    const idle = usable.findIndex((scripts) => scripts.size === 0)
    if (idle >= 0) return idle
    if (usable.length < this.#most) return this.#underWay.push(new Map()) - 1
    const fewest = Math.min(...usable.map(({ size }) => size))
    return usable.findIndex(({ size }) => size === fewest)
  }
}

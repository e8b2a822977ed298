import type { Login } from '../dialer.js'
import type { LeaseRequest } from './protocol.js'

interface Entry {
  readonly host: string
  readonly destination: string
  readonly fingerprint: string
  /** Set while the connection is idle. */
  idleTimer?: NodeJS.Timeout | undefined
}

/** How long to wait for an idle connection to respond before logging in again. */
const pingTimeoutMs = 2000

/** The keeper's connections. Each is idle, or leased by one run. */
export class Pool {
  readonly #entries = new Map<Login, Entry>()

  constructor(private readonly onShrink: () => void) {}

  get size(): number {
    return this.#entries.size
  }

  /** Reuses a responsive idle connection with the same fingerprint, or logs in. @throws ConnectError */
  async acquire({ route, fingerprint }: LeaseRequest, logIn: () => Promise<Login>): Promise<Login> {
    const { name: host, user, address, port } = route.settings
    const destination = JSON.stringify([host, user, address, port])
    for (const [login, entry] of this.#entries) {
      if (!entry.idleTimer || entry.destination !== destination) continue
      clearTimeout(entry.idleTimer)
      entry.idleTimer = undefined
      if (entry.fingerprint === fingerprint && (await isResponsive(login))) return login
      void this.#close(login)
    }
    const login = await logIn()
    this.#entries.set(login, { host, destination, fingerprint })
    login.client.once('close', () => {
      this.#remove(login)
      this.onShrink()
    })
    return login
  }

  /** Keeps a connection for the next run, unless it has been evicted. */
  async release(login: Login, idleMs: number): Promise<void> {
    const entry = this.#entries.get(login)
    if (entry) entry.idleTimer = setTimeout(() => void this.#close(login), idleMs)
    else await this.#close(login)
  }

  /** Closes a connection and evicts the others to its host, which may be stale too (for example, after a group change). */
  async discard(login: Login): Promise<void> {
    const host = this.#entries.get(login)?.host
    await Promise.all([this.#close(login), host !== undefined && this.evict(host)])
  }

  #close(login: Login): Promise<void> {
    this.#remove(login)
    return login.remote.close()
  }

  /** Closes the idle connections to one host, or to all hosts. Leased connections close when they are released. */
  async evict(host: string | undefined): Promise<void> {
    const matching = [...this.#entries].filter(([, entry]) => host === undefined || entry.host === host)
    await Promise.all(
      matching.map(([login, { idleTimer }]) => (idleTimer ? this.#close(login) : this.#remove(login))),
    )
  }

  #remove(login: Login): void {
    clearTimeout(this.#entries.get(login)?.idleTimer)
    this.#entries.delete(login)
  }
}

/** Pings the server. ssh2 has no ping, so this cancels a nonexistent forwarding, a no-op that every server replies to. */
function isResponsive({ client, remote }: Login): Promise<boolean> {
  return new Promise<boolean>((resolve) => {
    setTimeout(resolve, pingTimeoutMs, false).unref()
    client.unforwardIn('127.0.0.1', 1, () => setImmediate(() => resolve(remote.lostReason() === undefined)))
  }).catch(() => false)
}

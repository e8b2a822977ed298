import { homedir } from 'node:os'
import { loginName } from './login.js'
import { type ConnectionOptions, HostConnection } from './session/connection.js'
import { localRemote } from './session/local.js'
import { configFiles } from './ssh/config/files.js'
import { matchCommands } from './ssh/config/match-exec.js'
import type { SshTransport } from './ssh/transport.js'
import type { Ask, Connection, Target, Transport } from './transport.js'

/** The transport options of a run. Some exist only so that tests can shorten timeouts. */
export interface TransportOptions extends ConnectionOptions {
  /** Prompts for a key's passphrase, once per run. If it is absent or throws, encrypted keys cannot be used. */
  readonly ask?: Ask | undefined
  /** Receives warnings about unsupported ssh_config settings and hosts that cannot be locked. Duplicates are suppressed. */
  readonly warn?: ((text: string) => void) | undefined
  /** The keepalive interval. The connection is considered lost after `keepaliveCount` missed replies. Defaults: 15 s and 3. */
  readonly keepaliveMs?: number
  readonly keepaliveCount?: number
  /** How long connections stay open for the next run. By default they are closed. */
  readonly keepMs?: number | undefined
  /** The home directory that contains .ssh. */
  readonly home?: string
}

/** Creates the transport of a run. It connects over SSH, or runs commands on the controller for `connection: local`. */
export function createTransport(options: TransportOptions = {}): Transport {
  const login = loginName()
  // A dry run takes no lock and removes no stale files.
  const session = { ...options, removeStaleUploads: options.lock !== undefined }
  const warn = deduplicate(options.warn ?? (() => undefined))
  let ssh: Promise<SshTransport> | undefined
  return {
    async connect(target: Target, signal?: AbortSignal): Promise<Connection> {
      // Never lock the controller: several runs may use it at once.
      if (target.connection === 'local')
        return new HostConnection(localRemote(), login, { ...session, lock: undefined })
      // Import lazily to keep startup fast for commands that do not connect.
      ssh ??= import('./ssh/transport.js').then(({ sshTransport }) =>
        sshTransport({
          keepMs: options.keepMs,
          ask: options.ask,
          keepaliveMs: options.keepaliveMs,
          keepaliveCount: options.keepaliveCount,
          context: {
            files: configFiles(),
            home: options.home ?? homedir(),
            login,
            matchExec: matchCommands(),
            warn,
          },
        }),
      )
      const transport = await ssh
      const { remote, user } = await transport.connect(target, signal)
      const onLockUnavailable = (reason: string): void =>
        warn(`${target.name}: not locked against other runs: ${reason}`)
      const reconnect = async (closed: AbortSignal) => (await transport.connect(target, closed)).remote
      return new HostConnection(remote, user, { ...session, onLockUnavailable: onLockUnavailable }, reconnect)
    },
    async closeKept(host) {
      const { closeKeptConnections } = await import('./ssh/keeper/control.js')
      await closeKeptConnections(host, warn)
    },
    async close() {
      await (await ssh)?.close()
    },
  }
}

function deduplicate(report: (text: string) => void): (text: string) => void {
  const reported = new Set<string>()
  return (text) => {
    if (reported.has(text)) return
    reported.add(text)
    report(text)
  }
}

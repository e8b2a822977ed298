import { homedir } from 'node:os'
import { loginName } from './login.js'
import { type ConnectionOptions, HostConnection } from './session/connection.js'
import { localRemote } from './session/local.js'
import { configFiles } from './ssh/config/files.js'
import { matchCommands } from './ssh/config/match-exec.js'
import type { SshTransport } from './ssh/transport.js'
import type { Ask, Connection, Target, Transport } from './transport.js'

/** What a run gives its transport; the rest is what tests shorten. */
export interface TransportOptions extends ConnectionOptions {
  /** Asks for the passphrase of a key, once a run. Without it, or where it throws, an encrypted key is of no use. */
  readonly ask?: Ask | undefined
  /** Told what ssh_config says that cannot be done, and of hosts that cannot be locked; each text once. */
  readonly warn?: ((text: string) => void) | undefined
  /** A link that answers nothing for `keepaliveCount` times this long counts as cut. Default 15 s, 3 times. */
  readonly keepaliveMs?: number
  readonly keepaliveCount?: number
  /** How long connections stay open for the next run. By default they are closed. */
  readonly keepMs?: number | undefined
  /** Whose ~/.ssh is read. */
  readonly home?: string
}

/** The transport of a run: each target over SSH or, with connection local, on the controller itself. */
export function createTransport(options: TransportOptions = {}): Transport {
  const login = loginName()
  // A dry run has no lock, and removes nothing.
  const session = { ...options, sweeps: options.lock !== undefined }
  const warn = onceEach(options.warn ?? (() => undefined))
  let ssh: Promise<SshTransport> | undefined
  return {
    async connect(target: Target, signal?: AbortSignal): Promise<Connection> {
      // The controller is no host of one run alone.
      if (target.connection === 'local')
        return new HostConnection(localRemote(), login, { ...session, lock: undefined })
      // Loaded here, so that a program that does not connect does not pay for it.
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
      const way = await ssh
      const { remote, user } = await way.connect(target, signal)
      const onUnlocked = (why: string): void => warn(`${target.name}: not locked against other runs: ${why}`)
      const another = async (closed: AbortSignal) => (await way.connect(target, closed)).remote
      return new HostConnection(remote, user, { ...session, onUnlocked }, another)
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

function onceEach(report: (text: string) => void): (text: string) => void {
  const reported = new Set<string>()
  return (text) => {
    if (reported.has(text)) return
    reported.add(text)
    report(text)
  }
}

import type { Duplex } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import ssh2, { type Client } from 'ssh2'
import { abortable } from '../abortable.js'
import type { Remote } from '../session/channel.js'
import { type Ask, ConnectError } from '../transport.js'
import { sshRemote } from './channels.js'
import { handshake, keepaliveOf } from './client.js'
import { mayRetry } from './errors.js'
import { createHopPool, forward, type Hop } from './jump-hosts.js'
import { type Identities, loadIdentities } from './keys/identities.js'
import { keyFileReader, type ParseKey } from './keys/key-files.js'
import { passphrases } from './keys/passphrases.js'
import { type KnownHostsCache, knownHostsCache } from './known-hosts/file.js'
import { hostKeyCheck } from './known-hosts/host-key.js'
import { startProxyCommand } from './proxy-command.js'
import type { Route } from './route.js'
import type { Settings } from './settings.js'
import { openTcp } from './tcp.js'

export interface DialerOptions {
  readonly ask: Ask | undefined
  readonly warn: (text: string) => void
  readonly keepaliveMs?: number | undefined
  readonly keepaliveCount?: number | undefined
}

/** An authenticated connection. */
export interface Login {
  readonly client: Client
  readonly remote: Remote
}

/** @throws ConnectError */
export type Dialer = (route: Route, signal?: AbortSignal) => Promise<Login>

/** sshd's MaxStartups drops new connections at random, so a closed connection gets more attempts. */
const maxAttemptsFor = (error: ConnectError): number => (error.code === 'closed' ? 5 : 3)

/**
 * Creates a function that logs in to hosts. Its logins share key files, passphrases, known_hosts files and jump hosts.
 * @param ended ends the pending logins to jump hosts, which may be waiting for an approval
 */
export function createDialer(given: DialerOptions, ended: AbortSignal): Dialer {
  const options = { ...given, knownHosts: knownHostsCache() }
  const interactiveKeys = passphrases(options.ask, parseKey)
  const batchModeKeys = passphrases(undefined, parseKey)
  const readKeyFile = keyFileReader(parseKey)
  const hopPool = createHopPool()

  const logIn = async (
    { settings, via }: Route,
    isJumpHost: boolean,
    signal?: AbortSignal,
  ): Promise<Client> => {
    const loaded = await loadIdentities(
      settings,
      settings.batchMode ? batchModeKeys : interactiveKeys,
      readKeyFile,
    )
    const hop = via && (await abortable(acquireHop(via), signal, (late) => late.release()))
    try {
      const client = await connectWithRetry(settings, loaded, { ...options, isJumpHost }, hop, signal)
      client.once('close', () => hop?.release())
      return client
    } catch (error) {
      hop?.release()
      throw error
    }
  }

  /** Connects to a jump host. It is shared, so this ignores the abort signal of any single host. */
  const acquireHop = (route: Route): Promise<Hop> =>
    hopPool.acquire(JSON.stringify(route), async () => {
      const { settings } = route
      try {
        const client = await logIn(route, true, ended)
        client.on('error', () => {})
        return { client, settings }
      } catch (error) {
        if (!(error instanceof ConnectError)) throw error
        throw new ConnectError(
          error.code,
          `jump host ${settings.name}: ${error.message}`,
          error.hint,
          error.newKey,
        )
      }
    })

  return async (route, signal) => {
    const client = await logIn(route, false, signal)
    const { intervalMs, count } = keepaliveOf(route.settings, options)
    // Add a safety margin and time to reconnect.
    const deadAfter = Math.ceil((intervalMs * (count + 1)) / 1000) + 60
    return { client, remote: sshRemote(client, route.settings.forwardAgent !== undefined, deadAfter) }
  }
}

/**
 * Connects and logs in. Retries if the host refuses or drops the connection before authentication (MaxStartups, booting),
 * limited by the connect timeout and ConnectionAttempts.
 */
async function connectWithRetry(
  settings: Settings,
  loaded: Identities,
  options: DialerOptions & { readonly knownHosts: KnownHostsCache; readonly isJumpHost: boolean },
  hop: Hop | undefined,
  signal?: AbortSignal,
): Promise<Client> {
  const deadline = Date.now() + settings.connectTimeoutMs
  for (let tried = 1; ; tried++) {
    try {
      const remainingMs = (): number => deadline - Date.now()
      const check = await hostKeyCheck(settings, options.knownHosts)
      // Do not await anything between these two calls, or the stream could close unnoticed.
      const link = await openLink(settings, hop, remainingMs(), signal)
      return await handshake(settings, loaded, link, { ...options, check, timeoutMs: remainingMs(), signal })
    } catch (error) {
      // Jitter prevents the hosts behind one bastion from all retrying at once.
      const pause = 200 * 2 ** Math.min(tried - 1, 4) * (0.5 + Math.random())
      const isRetryable = error instanceof ConnectError && mayRetry(error) && !signal?.aborted
      if (
        !isRetryable ||
        tried >= (settings.connectionAttempts ?? maxAttemptsFor(error)) ||
        Date.now() + pause >= deadline
      )
        throw error
      await sleep(pause, undefined, { signal }).catch(() => undefined)
      if (signal?.aborted) throw error
    }
  }
}

/** The underlying stream, and the stderr of a ProxyCommand. */
export interface Link {
  readonly stream: Duplex
  readonly stderrText?: () => Promise<string>
}

async function openLink(
  settings: Settings,
  hop: Hop | undefined,
  timeoutMs: number,
  signal?: AbortSignal,
): Promise<Link> {
  if (hop) return { stream: await forward(hop, settings, timeoutMs) }
  if (settings.proxyCommand !== undefined) return startProxyCommand(settings.proxyCommand)
  return { stream: await openTcp(settings, timeoutMs, signal) }
}

export const parseKey: ParseKey = (data, passphrase) => ssh2.utils.parseKey(data, passphrase)

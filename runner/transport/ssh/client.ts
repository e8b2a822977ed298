import type { Duplex } from 'node:stream'
import ssh2, { type Client, type ConnectConfig } from 'ssh2'
import { onAbort } from '../session/on-abort.js'
import { ConnectError } from '../transport.js'
import { applyList, preferKnownTypes, supported } from './algorithms.js'
import { authentication } from './authentication.js'
import { connectError, type RawError } from './errors.js'
import { certificateAlgorithm } from './keys/certificate.js'
import type { Identities } from './keys/identities.js'
import type { HostKeyCheck } from './known-hosts/host-key.js'
import { loginError } from './login-errors.js'
import { appendBanner, loginTimer } from './login-timer.js'
import { enableHostCertificates } from './patches/host-certificates.js'
import { skipHostKeyProofs } from './patches/host-keys.js'
import { hookLogin, type LoginHooks } from './patches/login.js'
import type { Settings } from './settings.js'

export interface HandshakeOptions {
  readonly check: HostKeyCheck
  readonly warn: (text: string) => void
  readonly keepaliveMs?: number | undefined
  readonly keepaliveCount?: number | undefined
  readonly timeoutMs: number
  readonly isJumpHost: boolean
  readonly signal: AbortSignal | undefined
}

/**
 * Verifies the host key and authenticates over an open stream. Destroys the stream on failure.
 * @throws ConnectError
 */
export function handshake(
  settings: Settings,
  loaded: Identities,
  link: { readonly stream: Duplex; readonly stderrText?: () => Promise<string> },
  options: HandshakeOptions,
): Promise<Client> {
  const { check, isJumpHost } = options
  const client = new ssh2.Client()
  // Each pending channel adds a `close` listener, so many listeners do not indicate a leak.
  client.setMaxListeners(0)
  let hooks: LoginHooks | undefined
  let hostKeyError: ConnectError | undefined
  const auth = authentication(settings, loaded.identities, () => hooks!)
  let banner = ''
  const toConnectError = (error: RawError, awaitsApproval: boolean): ConnectError => {
    if (error instanceof ConnectError || !auth.hasStarted) return connectError(settings, error)
    const known = { attempts: auth.attempts, methods: hooks!.left, problems: loaded.problems }
    return loginError({ ...known, settings, isJumpHost, banner, awaitsApproval }, error)
  }
  const showBanner = (text: string): void =>
    options.warn(`the login to ${settings.name} is waiting; the server says: ${text}`)
  return new Promise((resolve, reject) => {
    const { signal } = options
    const finish = (): void => {
      timer.stop()
      client.removeAllListeners('banner')
      unwatch?.()
    }
    const fail = (error: RawError): void => {
      const { awaitsApproval } = timer
      finish()
      // ssh2 may emit more errors while it closes.
      client.on('error', () => {})
      client.destroy()
      link.stream.destroy()
      const rejectWith = (stderrText?: string): void =>
        reject(hostKeyError ?? toConnectError(withStderr(error, stderrText), awaitsApproval))
      if (link.stderrText) void link.stderrText().then(rejectWith)
      else rejectWith()
    }
    const interrupt = (): void => fail(new ConnectError('closed', 'connecting was interrupted'))
    const timeout = Object.assign(new Error('timed out'), { level: 'client-timeout' })
    const timer = loginTimer(Math.max(options.timeoutMs, 1), () => fail(timeout), showBanner)
    const unwatch = signal && onAbort(signal, interrupt)
    if (signal?.aborted) return interrupt()
    client.on('error', (error) => {
      // A signing failure is not fatal: ssh2 tries the next credential.
      if ((error as RawError).level !== 'agent') fail(error)
    })
    client.on('banner', (text) => {
      if (text.trim() === '') return
      banner = appendBanner(banner, text)
      timer.onBanner(text)
    })
    client.once('close', () => fail(new Error(auth.hasStarted ? 'no reply' : 'no SSH handshake took place')))
    client.once('ready', () => {
      finish()
      client.removeAllListeners('error').removeAllListeners('close')
      resolve(client)
    })
    client.connect({
      ...connectionOf(link.stream, settings, options),
      hostVerifier: (key: Buffer) => {
        hostKeyError = check.verify(key)
        return hostKeyError === undefined
      },
      authHandler: (...args: Parameters<typeof auth.handler>) => {
        timer.onReply()
        auth.handler(...args)
      },
      algorithms: algorithmsFor(settings, check.knownTypes),
    } as unknown as ConnectConfig)
    skipHostKeyProofs(client)
    if (check.hasAuthority) enableHostCertificates(client, certificatesFor(settings))
    hooks = hookLogin(client, (begins) => (begins ? timer.stop() : timer.start()))
  })
}

/** Returns the ssh2 options for the socket, the user, keepalives and the agent. */
function connectionOf(
  stream: Duplex,
  settings: Settings,
  options: Pick<HandshakeOptions, 'keepaliveMs' | 'keepaliveCount'>,
): object {
  const keepalive = keepaliveOf(settings, options)
  return {
    sock: stream,
    username: settings.user,
    // Disable ssh2's timeout. The timer in `handshake` replaces it, and pauses while the login waits for the user.
    readyTimeout: 0,
    keepaliveInterval: keepalive.intervalMs,
    keepaliveCountMax: keepalive.count,
    ...(settings.forwardAgent === undefined ? {} : { agent: settings.forwardAgent }),
  }
}

/** Returns the keepalive interval and the number of keepalives that may go unanswered. */
export function keepaliveOf(
  settings: Settings,
  options: Pick<HandshakeOptions, 'keepaliveMs' | 'keepaliveCount'>,
): { readonly intervalMs: number; readonly count: number } {
  return {
    intervalMs: options.keepaliveMs ?? settings.keepaliveMs ?? 15_000,
    count: options.keepaliveCount ?? settings.keepaliveCount ?? 3,
  }
}

function withStderr(error: RawError, stderrText: string | undefined): RawError {
  if (!stderrText || error instanceof ConnectError) return error
  return Object.assign(new Error(`${error.message}; the ProxyCommand printed: ${stderrText}`), {
    ...error,
  })
}

/** Returns the certificate algorithms to offer. An explicit HostKeyAlgorithms list must name them; `+`, `-` and `^` keep all. */
function certificatesFor({ algorithms: { hostkeyalgorithms: list } }: Settings): string[] {
  const listed = list === undefined || /^[-+^]/.test(list) ? undefined : list.split(',')
  return supported.hostkeyalgorithms.filter((name) => listed?.includes(certificateAlgorithm(name)) ?? true)
}

/** Selects the algorithms. By default, key types in known_hosts come first, or a known host could present an unknown key. */
function algorithmsFor(settings: Settings, knownTypes: readonly string[]): Record<string, string[]> {
  const selectAlgorithms = (kind: keyof Settings['algorithms']) => applyList(kind, settings.algorithms[kind])
  const hostKeys = selectAlgorithms('hostkeyalgorithms')
  const configured = settings.algorithms.hostkeyalgorithms
  return {
    cipher: selectAlgorithms('ciphers'),
    serverHostKey:
      configured === undefined || /^[-+]/.test(configured)
        ? preferKnownTypes(hostKeys, knownTypes)
        : hostKeys,
    ...(settings.algorithms.kexalgorithms === undefined ? {} : { kex: selectAlgorithms('kexalgorithms') }),
    ...(settings.algorithms.macs === undefined ? {} : { hmac: selectAlgorithms('macs') }),
  }
}

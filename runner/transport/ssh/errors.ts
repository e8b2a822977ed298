import { ConnectError, type ConnectErrorCode } from '../transport.js'
import type { Settings } from './settings.js'

/** An error from ssh2 or the socket. `level` is ssh2's name for the failed phase. */
export interface RawError extends Error {
  readonly level?: string
  readonly code?: string
}

const socketCodes: Readonly<Record<string, ConnectErrorCode>> = {
  ENOTFOUND: 'dns',
  EAI_AGAIN: 'dns',
  ECONNREFUSED: 'refused',
  ETIMEDOUT: 'timeout',
  EHOSTUNREACH: 'unreachable',
  ENETUNREACH: 'unreachable',
  EHOSTDOWN: 'unreachable',
  EADDRNOTAVAIL: 'unreachable',
  ECONNRESET: 'closed',
  EPIPE: 'closed',
}

const hints: Partial<Record<ConnectErrorCode, string>> = {
  dns: 'check the name, or set its address with ansible_host',
  refused: 'check that sshd runs there and listens on that port',
  timeout: 'check that the host is up and that no firewall blocks the port',
  unreachable: 'check the route to the host',
  closed: 'sshd may limit new connections (MaxStartups) or reject this address: see its log on the host',
}

/** Converts a connection failure to a `ConnectError` with a one-line message. */
export function connectError(settings: Settings, error: RawError, platform = process.platform): ConnectError {
  if (error instanceof ConnectError) return error
  const where = `${settings.address} port ${settings.port}`
  const code = codeOf(error)
  const messages: Partial<Record<ConnectErrorCode, string>> = {
    dns: `the name ${settings.address} cannot be resolved`,
    refused: `${where} refused the connection`,
    timeout: `${where} did not answer within ${settings.connectTimeoutMs / 1000} s`,
    unreachable: `no route to ${where} (${error.code ?? error.message})`,
    closed: `${where} closed the connection before the login (${error.message})`,
  }
  if (/no matching/i.test(error.message))
    return new ConnectError(
      'config',
      `${where} has no algorithm in common with tsplay: ${error.message}`,
      'its sshd may allow only algorithms that tsplay does not support',
    )
  const hint =
    platform === 'darwin' && error.code === 'EHOSTUNREACH'
      ? `${hints.unreachable}, and that your terminal has the permission Local Network (System Settings, Privacy & Security)`
      : hints[code]
  return new ConnectError(code, messages[code] ?? `${where}: ${error.message}`, hint)
}

function codeOf(error: RawError): ConnectErrorCode {
  if (error.level === 'client-timeout') return 'timeout'
  return socketCodes[error.code ?? ''] ?? 'closed'
}

/** Whether the host may just be busy or booting. Authentication and host key failures are never retried. */
export function mayRetry(error: ConnectError): boolean {
  return error.code === 'refused' || error.code === 'timeout' || error.code === 'closed'
}

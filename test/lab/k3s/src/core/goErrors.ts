import { reason } from './log.js'

const dialErrors: Record<string, string> = {
  ECONNREFUSED: 'connect: connection refused',
  EHOSTUNREACH: 'connect: no route to host',
  ENETUNREACH: 'connect: network is unreachable',
  ETIMEDOUT: 'i/o timeout',
}

/** Translates a failed request to `host:port` into the message of Go's network library, which k3s prints. */
export function goErrorMessage(error: unknown, host: string): string {
  const code = (error as NodeJS.ErrnoException).code ?? ''
  const text = reason(error)
  if (dialErrors[code] !== undefined) return `dial tcp ${host}: ${dialErrors[code]}`
  if (code === 'ECONNRESET' || /socket (hang up|disconnected)/.test(text)) return 'EOF'
  if (/certificate|self-signed/.test(text))
    return 'tls: failed to verify certificate: x509: certificate signed by unknown authority'
  if (text.startsWith('context deadline exceeded'))
    return 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)'
  return text
}

import { sha256 } from 'tsplay/kit'

const secretSetting =
  /^((agent-)?token|cluster-secret|vpn-auth|etcd-s3-(access-key|secret-key|session-token))\+?$/
const secretVariable = /^(?!.*_FILE$)(?=[A-Z0-9_]+$).*(TOKEN|SECRET|PASS|CREDENTIAL|AUTH|(^|_)KEY($|_))/
/** Matches a password in a URL, or a secret component argument such as `oidc-client-secret=…`. */
const secretValue = /:\/\/[^/\s]*:.*@|^[^/\s:@]+:[^\s]*@[\w(]|(secret|password|token)=./i

/** Whether the value of a setting or environment variable must be hidden. */
export const isSecret = (name: string, value: unknown): boolean =>
  secretSetting.test(name) ||
  (!name.includes('-') && secretVariable.test(name.toUpperCase())) ||
  (secretValue.test(String(value)) && !/@sha256:/.test(String(value)))

export const isMasked = (value: unknown): boolean =>
  typeof value === 'string' && /^\*\*\*[0-9a-f]{8}$/.test(value)

/** Masks a secret. Equal values get equal masks, but the per-process salt prevents guessing a value from a logged mask. */
export const maskOf = (value: unknown): string =>
  isMasked(value)
    ? String(value)
    : `***${sha256(`${process.pid} ${performance.timeOrigin} ${value}`).slice(0, 8)}`

/** Returns the settings or environment variables with every secret masked. */
export function maskSecrets<T extends Readonly<Record<string, unknown>>>(values: T): T {
  const mask = (name: string, value: unknown): unknown => {
    if (Array.isArray(value)) return value.map((item) => mask(name, item))
    return (value ?? '') !== '' && isSecret(name, value) ? maskOf(value) : value
  }
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, mask(name, value)])) as T
}

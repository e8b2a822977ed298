import { Secret } from '../../../secrets/secret.js'
import { bool, reveal, textList } from '../../kit/schema.js'
import { joinWords } from '../../kit/shell-words.js'
import type { Checksum } from './checksum.js'

/** A download request. */
export interface Download {
  readonly url: string
  /** The expected hex SHA-256, or '' if unknown. */
  readonly sha256: string
  /** The expected checksum, which may use an algorithm other than SHA-256. */
  readonly sum?: Checksum | undefined
  /** The connect and idle timeout in seconds. */
  readonly timeout: number
  readonly headers: Readonly<Record<string, string | Secret>>
  /** Credentials as `name:password`, sent with the first request. */
  readonly user?: string | Secret | undefined
  /** Whether to verify the server's certificate. Defaults to true. */
  readonly validateCerts?: boolean
  /** A CA bundle to trust instead of the system's. */
  readonly caPath?: string | undefined
  /** The paths of the TLS client certificate and key on the host. */
  readonly clientCert?: string | undefined
  readonly clientKey?: string | undefined
  /** Whether to use the host's proxy. Defaults to true. */
  readonly useProxy?: boolean
}

/** The `use_proxy` argument of all modules that download. */
export const useProxy = bool
  .default(true)
  .describe('Use the proxy set in the task’s `environment`, or in /etc/environment of the host.')

/** The variables that `webOptions` sets. */
export const webVars = ['curl_config', 'wget_options', 'wget_headers', 'verify', 'use_proxy'] as const

/**
 * Returns the variables for `web_get`: the curl configuration, and the wget arguments and headers. `verify` requires a client
 * that verifies certificates. It is set for HTTPS if there is no checksum, or if credentials or headers are sent.
 */
export function webOptions({
  url,
  sha256,
  sum,
  headers,
  user,
  validateCerts = true,
  caPath,
  clientCert,
  clientKey,
  useProxy = true,
}: Omit<Download, 'timeout'>) {
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${reveal(value)}`)
  const secret = [...Object.values(headers), user].some((value) => value instanceof Secret)
  const hide = (text: string) => (secret ? new Secret(text) : text)
  // Each row has the curl option, the wget option and the value.
  const certificates = [
    ['cacert', 'ca-certificate', caPath],
    ['cert', 'certificate', clientCert],
    ['key', 'private-key', clientKey],
  ] as const
  const options: [string, string][] = [
    ['url', url],
    ...lines.map((line): [string, string] => ['header', line]),
    ...(user === undefined ? [] : [['user', reveal(user)] as [string, string]]),
    ...certificates.flatMap(([key, , value]): [string, string][] =>
      value === undefined ? [] : [[key, value]],
    ),
  ]
  const configLines = options.map(([key, value]) => `${key} = "${value.replace(/["\\]/g, '\\$&')}"\n`)
  const config = ['globoff\n', ...configLines].join('')
  const wgetOptions = [
    ...certificates.flatMap(([, option, value]) => (value === undefined ? [] : [`--${option}=${value}`])),
    ...(validateCerts ? [] : ['--no-check-certificate']),
  ]
  const checksumSuffices = (sha256 !== '' || sum !== undefined) && lines.length === 0 && user === undefined
  return {
    verify: validateCerts && url.startsWith('https:') && !checksumSuffices ? 'yes' : 'no',
    use_proxy: useProxy ? 'yes' : 'no',
    curl_config: hide(validateCerts ? config : `${config}insecure\n`),
    wget_options: joinWords(wgetOptions),
    wget_headers: hide([...lines, ...basicAuth(user)].join('\n')),
  }
}

/** Returns the basic authentication header, or no header if there is no user. */
export function basicAuth(user: string | Secret | undefined): string[] {
  return user === undefined ? [] : [`Authorization: Basic ${Buffer.from(reveal(user)).toString('base64')}`]
}

export const unredirectedHeaders = textList
  .default([])
  .describe(
    'Headers that must not follow a redirect to another server. Of those in `headers`, only `Authorization` and `Cookie` are supported.',
  )

/** Rejects `unredirected_headers` other than Authorization and Cookie, because curl forwards all other headers on redirects. */
export function checkUnredirected(
  {
    headers,
    unredirected_headers: names,
  }: { readonly headers: object; readonly unredirected_headers: readonly string[] },
  issue: (message: string, at: string) => void,
): void {
  const sent = Object.keys(headers).map((name) => name.toLowerCase())
  for (const name of names)
    if (sent.includes(name.toLowerCase()) && !/^(authorization|cookie)$/i.test(name))
      issue(
        `${name} would follow redirects: send the secret as Authorization, or use the final URL without this argument`,
        'unredirected_headers',
      )
}

/** Redacts the credentials in a URL for messages and results. */
export const redactUrl = (url: string): string => url.replace(/:\/\/[^/]*@/, '://***@')

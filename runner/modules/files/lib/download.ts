import { Secret } from '../../../secrets/secret.js'
import { bool, reveal, textList } from '../../kit/schema.js'
import { joinWords } from '../../kit/shell-words.js'
import type { Checksum } from './checksum.js'

/** What the host fetches itself. */
export interface Download {
  readonly url: string
  /** Hex, or '' where it is not known. */
  readonly sha256: string
  /** Its sum by another algorithm, which vouches for it instead. */
  readonly sum?: Checksum | undefined
  /** In seconds, to connect and between two bytes. */
  readonly timeout: number
  readonly headers: Readonly<Record<string, string | Secret>>
  /** `name:password`, sent with the first request. */
  readonly user?: string | Secret | undefined
  /** Default true. */
  readonly validateCerts?: boolean
  /** A file of certificates to trust, instead of the system's. */
  readonly caPath?: string | undefined
  /** What shows the server who asks: files of the host. */
  readonly clientCert?: string | undefined
  readonly clientKey?: string | undefined
  /** Default true. */
  readonly useProxy?: boolean
}

/** The argument of all that fetch from the web. */
export const useProxy = bool
  .default(true)
  .describe('Use the proxy set in the task’s `environment`, or in /etc/environment of the host.')

/** The variables that `webOptions` sets. */
export const webVars = ['curl_config', 'wget_options', 'wget_headers', 'verify', 'use_proxy'] as const

/**
 * For `web_get`: the configuration that curl reads, wget's arguments and headers, and whether the server's certificate must
 * be verified: no checksum vouches for what it sends, or it receives a password or headers.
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
  // The names of curl and of wget.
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
  const written = options.map(([key, value]) => `${key} = "${value.replace(/["\\]/g, '\\$&')}"\n`)
  const config = ['globoff\n', ...written].join('')
  const words = [
    ...certificates.flatMap(([, option, value]) => (value === undefined ? [] : [`--${option}=${value}`])),
    ...(validateCerts ? [] : ['--no-check-certificate']),
  ]
  const vouched = (sha256 !== '' || sum !== undefined) && lines.length === 0 && user === undefined
  return {
    verify: validateCerts && url.startsWith('https:') && !vouched ? 'yes' : 'no',
    use_proxy: useProxy ? 'yes' : 'no',
    curl_config: hide(validateCerts ? config : `${config}insecure\n`),
    wget_options: joinWords(words),
    wget_headers: hide([...lines, ...basicAuth(user)].join('\n')),
  }
}

/** The header that says who asks; none without a user. */
export function basicAuth(user: string | Secret | undefined): string[] {
  return user === undefined ? [] : [`Authorization: Basic ${Buffer.from(reveal(user)).toString('base64')}`]
}

export const unredirectedHeaders = textList
  .default([])
  .describe(
    'Headers that must not follow a redirect to another server. Of those in `headers`, only `Authorization` and `Cookie` are supported.',
  )

/** curl sends all other headers to every server that it is redirected to. */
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

/** A URL for messages and results: without its user and password. */
export const shownUrl = (url: string): string => url.replace(/:\/\/[^/]*@/, '://***@')

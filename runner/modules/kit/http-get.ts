import type { IncomingMessage } from 'node:http'
import type { RequestOptions } from 'node:https'

interface GetOptions extends Pick<RequestOptions, 'ca' | 'rejectUnauthorized' | 'signal'> {
  /** The longest wait for the connection or for data. */
  readonly seconds: number
  readonly headers?: Readonly<Record<string, string>>
  /** How many redirects to follow. */
  readonly redirects?: number
}

/**
 * Sends a GET request from the controller, and returns the response of any status. A login in the URL is sent as basic
 * authentication. It does not use `fetch`, which cannot trust another CA for one request.
 */
export async function httpGet(url: URL, options: GetOptions): Promise<IncomingMessage> {
  const { seconds, headers = {}, redirects = 20, ...connection } = options
  const { get } = await (url.protocol === 'https:' ? import('node:https') : import('node:http'))
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const allHeaders = { 'user-agent': 'tsplay', accept: '*/*', connection: 'close', ...headers }
    let received: IncomingMessage | undefined
    const sent = get(url, { ...connection, headers: allHeaders, timeout: seconds * 1000 }, (message) => {
      received = message
      resolve(message)
    })
    sent.on('error', reject)
    sent.on('timeout', () => (received ?? sent).destroy(new Error(`no data for ${seconds} s`)))
  })
  const { location } = response.headers
  if (redirects === 0 || !location || !/^30[12378]$/.test(`${response.statusCode}`)) return response
  response.destroy()
  const next = new URL(location, url)
  // Credentials are not for another server.
  const kept = Object.entries(headers).filter(
    ([name]) => next.origin === url.origin || !/^((proxy-)?authorization|cookie|host)$/i.test(name),
  )
  if (next.origin === url.origin) Object.assign(next, { username: url.username, password: url.password })
  return httpGet(next, { ...options, headers: Object.fromEntries(kept), redirects: redirects - 1 })
}

import type { Config } from '../config/config.js'
import { type Client, createClient, HttpError } from '../core/client.js'
import { readText } from '../core/files.js'
import { Fatal, log, reason } from '../core/log.js'
import { authorization, checkCaHash, parseToken } from '../core/tokens.js'

/** Returns the configured token: the value of `token`, or else the content of `token-file`. */
export function configuredToken(config: Config, name: 'token' | 'agent-token' = 'token'): string | undefined {
  const file = config.str(`${name}-file`)
  const direct = config.str(name)
  if (direct !== undefined || file === undefined) return direct
  const text = readText(file)
  if (text === undefined) throw new Fatal(`open ${file}: no such file or directory`)
  return text.trim()
}

/** Parses the `server` setting. @throws Error if it is not an https URL */
export function serverUrl(text: string): URL {
  let url: URL
  try {
    url = new URL(text)
  } catch {
    throw new Error(`Invalid server url, failed to parse: ${text}`)
  }
  if (url.protocol !== 'https:') throw new Error(`only https:// URLs are supported, invalid scheme: ${text}`)
  return url
}

/** Returns `host:port` of a URL. The port defaults to 443. */
export function hostPort(url: URL): string {
  return `${url.hostname}:${url.port === '' ? 443 : url.port}`
}

/**
 * Fetches the cluster CA and verifies it against the hash in the token. Only then creates a client that sends credentials.
 * @throws Error if the hash does not match
 */
export async function connect(
  base: string,
  token: string,
  user: 'node' | 'server',
): Promise<{ client: Client; ca: string }> {
  const parsed = parseToken(token)
  const anonymous = createClient(base, { ca: null })
  const ca = await anonymous
    .text('/cacerts')
    .catch((error: unknown) => {
      throw new Error(`failed to get CA certs: ${reason(error)}`)
    })
    .finally(() => anonymous.stop())
  checkCaHash(parsed, ca)
  if (parsed.caHash === '')
    log(
      'warning',
      "Cluster CA certificate is not trusted by the host CA bundle, but the token does not include a CA hash. Use the full token from the server's node-token file to enable Cluster CA validation.",
    )
  return { client: createClient(base, { ca, authorization: authorization(parsed, user) }), ca }
}

/**
 * Returns a client that presents the certificate of the kubelet, if there is one. As in k3s, it also sends the token, which counts
 * if the certificate is from another CA. If the server rejects a valid certificate, only a password works, and no join token.
 */
export function withNodeIdentity(
  base: string,
  { client, ca }: { client: Client; ca: string },
  agentDir: string,
  token: string,
): Client {
  const read = () => ['crt', 'key'].map((suffix) => readText(`${agentDir}/client-kubelet.${suffix}`))
  const [cert, key] = read()
  if (!cert || !key) return client
  const parsed = parseToken(token)
  const asNode = createClient(base, { ca, cert, key, authorization: authorization(parsed, 'node') })
  return {
    ...client,
    call: <T>(...request: Parameters<Client['call']>) =>
      asNode.call<T>(...request).catch((error: unknown) => {
        const isRefused = error instanceof HttpError && [401, 403].includes(error.status)
        // k3s reads the files again for each attempt.
        if (isRefused && !(parsed.bootstrap && read().every(Boolean))) return client.call<T>(...request)
        if (!isRefused || error.status !== 401) throw error
        throw new Error(
          `Post "${base}/v1-k3s/serving-kubelet.crt": http: ContentLength=187 with Body length 0`,
        )
      }),
  }
}

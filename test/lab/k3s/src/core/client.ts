import https from 'node:https'
import { goErrorMessage } from './goErrors.js'
import { type Reply, request } from './http.js'

/** A non-2xx response. The message comes from its Status body, or else is the URL and the status code. */
export class HttpError extends Error {
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message)
  }
}

/** The CA to trust, and the client's credentials. */
export interface Credentials {
  ca: string | null
  authorization?: string
  cert?: string
  key?: string
}

/** A client for port 6443 of a server or load balancer. */
export interface Client {
  call<T>(method: string, path: string, body?: unknown, timeoutMs?: number): Promise<T>
  text(path: string): Promise<string>
  stop(): void
}

/** Returns the message of a Kubernetes Status body, or else the raw text. */
export function messageOf(reply: Reply): string {
  try {
    return String((JSON.parse(reply.text) as { message?: string }).message ?? reply.text)
  } catch {
    return reply.text
  }
}

function httpError(url: string, reply: Reply): HttpError {
  const plain = `${url}: ${reply.status}`
  return new HttpError(reply.status, reply.text.startsWith('{') ? messageOf(reply) : plain)
}

export function createClient(base: string, credentials: Credentials): Client {
  const agent = new https.Agent({ keepAlive: true, maxSockets: 4, maxCachedSessions: 0 })
  const { ca, cert, key, authorization } = credentials
  const send = async (method: string, path: string, body: unknown, timeoutMs = 10_000): Promise<string> => {
    const url = base + path
    const reply = await request(url, {
      method,
      body,
      ca,
      agent,
      timeoutMs,
      ...(cert === undefined || key === undefined ? {} : { cert, key }),
      ...(authorization === undefined ? {} : { headers: { authorization } }),
    }).catch((error: unknown) => {
      const verb = method[0] + method.slice(1).toLowerCase()
      throw new Error(`${verb} ${JSON.stringify(url)}: ${goErrorMessage(error, new URL(url).host)}`)
    })
    if (reply.status >= 200 && reply.status < 300) return reply.text
    throw httpError(url, reply)
  }
  return {
    call: async <T>(method: string, path: string, body?: unknown, timeoutMs?: number) =>
      JSON.parse(await send(method, path, body, timeoutMs)) as T,
    text: (path) => send('GET', path, undefined),
    stop: () => agent.destroy(),
  }
}

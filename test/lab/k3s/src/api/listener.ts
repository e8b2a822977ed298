import { constants } from 'node:crypto'
import type { IncomingMessage, ServerResponse } from 'node:http'
import https from 'node:https'
import path from 'node:path'
import { readText } from '../core/files.js'
import { readBody } from '../core/http.js'
import { log, reason } from '../core/log.js'
import { presentedChain } from '../core/presented.js'
import { version, versionNumbers } from '../core/version.js'
import { mustReadPair } from '../pki/serverPki.js'
import { authenticate, authenticateBearer, type User } from './auth.js'
import type { ServerContext } from './context.js'
import { requireOtherApi } from './etcdOnly.js'
import { ApiError } from './objects.js'
import { rest } from './rest.js'
import { forbidden, statusOf, unauthorized } from './status.js'
import { handleSupervisorRequest } from './supervisor.js'

interface Result {
  status: number
  body: unknown
}

/**
 * Serves the Kubernetes API and the supervisor, which share one port. Also listens on the next port on loopback, where real k3s
 * runs kube-apiserver. Returns a function that stops the listeners.
 */
export async function serveApi(context: ServerContext, address: string | undefined): Promise<() => void> {
  const endpoints = [
    { port: context.port, ...(address === undefined ? {} : { host: address }) },
    ...(context.config.bool('disable-apiserver')
      ? []
      : [{ port: context.config.int('apiserver-port', context.port + 1), host: '127.0.0.1' }]),
  ]
  const stops: (() => void)[] = []
  for (const endpoint of endpoints) stops.push(await serve(context, endpoint))
  return () => {
    for (const stop of stops) stop()
  }
}

async function serve(context: ServerContext, endpoint: { port: number; host?: string }): Promise<() => void> {
  const serving = mustReadPair(context.dirs.tls, 'serving-kube-apiserver')
  const server = https.createServer(
    {
      cert: presentedChain(serving.cert),
      key: serving.key,
      ca: mustReadPair(context.dirs.tls, 'client-ca').cert,
      // Disable session tickets, because a resumed session does not present the client certificate again.
      secureOptions: constants.SSL_OP_NO_TICKET,
      requestCert: true,
      rejectUnauthorized: false,
    },
    (incoming, outgoing) => void handleRequest(context, incoming, outgoing),
  )
  server.keepAliveTimeout = 30_000
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    server.listen(endpoint, () => resolve())
  })
  return () => {
    server.close()
    server.closeAllConnections()
  }
}

async function handleRequest(
  context: ServerContext,
  incoming: IncomingMessage,
  outgoing: ServerResponse,
): Promise<void> {
  let result: Result
  try {
    result = await route(context, incoming)
  } catch (error) {
    const apiError = error instanceof ApiError ? error : new ApiError(500, 'InternalError', reason(error))
    result = { status: apiError.status, body: statusOf(apiError) }
    if (!(error instanceof ApiError)) log('error', `${incoming.method} ${incoming.url}: ${reason(error)}`)
  }
  const text = typeof result.body === 'string' ? result.body : JSON.stringify(result.body)
  const type = typeof result.body === 'string' ? 'text/plain' : 'application/json'
  outgoing.writeHead(result.status, { 'content-type': type, 'content-length': Buffer.byteLength(text) })
  outgoing.end(text)
}

const isLocal = (address: string | undefined): boolean => /^(::ffff:)?127\.|^::1$/.test(address ?? '')

async function route(context: ServerContext, incoming: IncomingMessage): Promise<Result> {
  const url = new URL(incoming.url ?? '/', 'https://local')
  const { pathname } = url
  if (pathname === '/ping') return { status: 200, body: 'pong' }
  if (pathname === '/cacerts')
    return { status: 200, body: readText(path.join(context.dirs.tls, 'server-ca.crt')) ?? '' }
  const isSupervisorPath = pathname.startsWith('/v1-k3s/') || pathname.startsWith('/db/')
  const local = isLocal(incoming.socket.remoteAddress)
  const user = await authenticate(context, incoming).catch((error: unknown) => {
    if (isSupervisorPath && !(local && pathname === '/db/info')) throw error
    return undefined
  })
  if (context.config.bool('disable-apiserver') && user?.groups.includes('system:masters'))
    await requireOtherApi(context, pathname)
  const text = await readBody(incoming)
  const body: unknown = text === '' ? undefined : JSON.parse(text)
  if (isSupervisorPath)
    return { status: 200, body: await handleSupervisorRequest(context, user, pathname, body, local) }
  // kube-apiserver accepts certificates and bootstrap tokens, but not the users in server/cred/passwd.
  if (user === undefined || user.groups.some((group) => group.startsWith('k3s:'))) throw unauthorized
  if (/^\/(readyz|livez|healthz)/.test(pathname)) return checkHealth(context, pathname)
  if (pathname === '/version') return { status: 200, body: versionInfo() }
  if (!mayUseApi(user)) throw forbidden(`User "${user.name}" cannot ${incoming.method} path "${pathname}"`)
  // No client needs time to watch again, so the stand-in reports an earlier start.
  if (pathname === '/metrics')
    return { status: 200, body: `process_start_time_seconds ${performance.timeOrigin / 1000 - 90}\n` }
  if (pathname === '/apis/authentication.k8s.io/v1/tokenreviews') return reviewToken(context, body)
  return rest(context.store, incoming.method ?? 'GET', url, body)
}

async function reviewToken(context: ServerContext, review: unknown): Promise<Result> {
  const { token } = (review as { spec: { token: string } }).spec
  const status = await authenticateBearer(context, token).then(
    ({ name }) => ({ authenticated: true, user: { username: name } }),
    () => ({ user: {}, error: 'invalid bearer token' }),
  )
  return { status: 201, body: { ...(review as object), status } }
}

function mayUseApi(user: User): boolean {
  return user.groups.includes('system:masters') || user.groups.includes('system:nodes')
}

async function checkHealth(context: ServerContext, path: string): Promise<Result> {
  if (!path.startsWith('/livez') && !context.ready)
    return { status: 500, body: '[-]poststarthook failed: reason withheld\nreadyz check failed' }
  try {
    await context.store.read()
    return { status: 200, body: 'ok' }
  } catch {
    return { status: 500, body: `[+]ping ok\n[-]etcd failed: reason withheld\n${path.slice(1)} check failed` }
  }
}

function versionInfo(): unknown {
  const [major, minor] = versionNumbers(version)
  return {
    major: String(major),
    minor: String(minor),
    gitVersion: version,
    platform: 'linux/amd64',
    goVersion: 'go1.24.9',
  }
}

import { timingSafeEqual } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import type { TLSSocket } from 'node:tls'
import { activeFault } from '../core/faults.js'
import { decodeFields } from '../core/tokens.js'
import type { ServerContext } from './context.js'
import { getObject } from './objects.js'
import { type KubeObject, secrets } from './resources.js'
import { notAuthorized } from './status.js'

/** An authenticated user, with a name and groups as in Kubernetes. */
export interface User {
  name: string
  groups: string[]
}

/** The groups for the server token, the agent token and bootstrap tokens. */
export const serverGroup = 'k3s:server'
export const agentGroup = 'k3s:agent'
export const bootstrapGroup = 'system:bootstrappers'

function same(a: string, b: string): boolean {
  const [left, right] = [Buffer.from(a), Buffer.from(b)]
  return left.length === right.length && timingSafeEqual(left, right)
}

/** The user of each connection, because decoding a certificate costs more than a request. */
const certificateUsers = new WeakMap<TLSSocket, User | undefined>()

function certificateUser(socket: TLSSocket): User | undefined {
  // A resumed TLS session is `authorized` without a certificate, so also check that there is one.
  const subject = socket.getPeerCertificate()?.subject as { CN: string; O?: string | string[] } | undefined
  if (!socket.authorized || subject === undefined) return undefined
  return { name: subject.CN, groups: [subject.O ?? []].flat() }
}

/** Returns the user of a request, or undefined if it has no credentials. @throws ApiError 401 for invalid credentials */
export async function authenticate(
  context: ServerContext,
  incoming: IncomingMessage,
): Promise<User | undefined> {
  const socket = incoming.socket as TLSSocket
  if (!certificateUsers.has(socket)) certificateUsers.set(socket, certificateUser(socket))
  const user = certificateUsers.get(socket)
  if (user !== undefined) return user
  const [scheme, value = ''] = (incoming.headers.authorization ?? '').split(' ')
  if (scheme === 'Basic') return authenticateBasic(context, Buffer.from(value, 'base64').toString('utf8'))
  if (scheme === 'Bearer') return authenticateBearer(context, value)
  return undefined
}

/** Authenticates the users in server/cred/passwd. If an agent token is set, the user `node` must present that token. */
function authenticateBasic(context: ServerContext, text: string): User {
  const colon = text.indexOf(':')
  const [user, password] = [text.slice(0, colon), text.slice(colon + 1)]
  if (user === 'server' && same(password, context.acceptedToken))
    return { name: 'server', groups: [serverGroup] }
  if (user === 'node' && same(password, context.agentToken ?? context.acceptedToken))
    return { name: 'node', groups: [agentGroup] }
  throw notAuthorized
}

/** The first write of each Secret that this process has seen. */
const firstWrites = new Map<string, { uid: unknown; time: number }>()

/** Whether the cache of Secrets has a token. A fault delays it, loses its first write, or stalls the cache. */
function isCached({ metadata: { name, uid } }: KubeObject): boolean {
  const fault = activeFault('token-cache')
  if (fault === undefined) return true
  const first = firstWrites.getOrInsert(name, { uid, time: Date.now() })
  if (fault.mode === 'slow') return Date.now() - first.time >= (fault.ms ?? 5000)
  return fault.mode === 'fail' && first.uid !== uid
}

/** Authenticates a bootstrap token against the Secret `bootstrap-token-<id>` in kube-system, as in kubeadm. */
export async function authenticateBearer(context: ServerContext, text: string): Promise<User> {
  const [id = '', secret = ''] = text.split('.')
  const kv = await context.store.read()
  const object = getObject(kv, secrets, 'kube-system', `bootstrap-token-${id}`)
  if (object === undefined || !isCached(object)) throw notAuthorized
  const data = decodeFields(object.data)
  if (data['usage-bootstrap-authentication'] !== 'true') throw notAuthorized
  const expires = data.expiration === undefined ? Number.POSITIVE_INFINITY : Date.parse(data.expiration)
  if (!same(secret, data['token-secret'] ?? '') || expires < Date.now()) throw notAuthorized
  return { name: `system:bootstrap:${id}`, groups: [bootstrapGroup] }
}

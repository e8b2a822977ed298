import { version } from '../core/version.js'
import { memberNumber } from '../store/identity.js'
import { memberList } from '../store/store.js'
import { agentGroup, bootstrapGroup, serverGroup, type User } from './auth.js'
import type { ServerContext } from './context.js'
import { handleHeartbeat } from './heartbeat.js'
import { ApiError, getObject } from './objects.js'
import { registerNode } from './register.js'
import { nodes } from './resources.js'
import { errorWithId, forbidden, notAuthorized } from './status.js'

/** Who may call a route. `server`: the server token. `node`: any node. `local`: the server token or any local client. */
type AccessLevel = 'server' | 'node' | 'local'

interface Route {
  who: AccessLevel
  run(context: ServerContext, body: never): Promise<unknown> | unknown
  /** If set, errors are logged under this component name, and the client receives only an error ID. */
  component?: string
  status?: 400 | 500
}

const nodeGroups = [agentGroup, 'system:nodes', bootstrapGroup]

/** Returns the member list as JSON in etcd's format, plus a `standIn` field for other stand-in servers. */
function memberListJson(context: ServerContext): string {
  const members = memberList(context.store)
  const response = {
    members: members.map(({ id, name, address, learner }) => ({
      ID: memberNumber(id),
      name,
      peerURLs: [`https://${address}:2380`],
      clientURLs: [`https://${address}:2379`],
      ...(learner ? { isLearner: true } : {}),
    })),
    standIn: members,
  }
  // Go writes member IDs as JSON numbers, which exceed JavaScript's safe integer range.
  return JSON.stringify(response).replace(/"ID":"(\d+)"/g, '"ID":$1')
}

const encryption = { who: 'server', component: 'secret-encrypt' } as const

/** The routes of k3s's pkg/server/handlers/router.go and pkg/etcd, plus two that only the stand-in's kubelets use. */
const routes: Record<string, Route> = {
  '/db/info': { who: 'local', run: memberListJson },
  '/db/snapshot': {
    who: 'server',
    component: 'etcd-snapshot',
    status: 500,
    run: async (context, body) =>
      (await import('../operations/snapshots.js')).handleSnapshotRequest(context, body),
  },
  '/v1-k3s/config': {
    who: 'node',
    run: (context) => ({ critical: context.critical, version, servers: serverAddresses(context) }),
  },
  '/v1-k3s/apiservers': { who: 'node', run: serverAddresses },
  '/v1-k3s/readyz': {
    who: 'node',
    run: (context) => {
      if (!context.ready) throw new ApiError(503, 'ServiceUnavailable', 'apiserver not ready')
      return 'ok'
    },
  },
  '/v1-k3s/node-register': { who: 'node', run: registerNode },
  '/v1-k3s/heartbeat': { who: 'node', run: handleHeartbeat },
  '/v1-k3s/server-bootstrap': {
    who: 'server',
    run: async (context) => {
      if (context.store.kind !== 'etcd') throw new ApiError(400, 'BadRequest', 'etcd disabled')
      return (await import('../operations/bootstrap.js')).sharedFiles(context)
    },
  },
  '/v1-k3s/token': {
    who: 'server',
    component: 'token',
    status: 500,
    run: async (context, body) => (await import('../operations/tokenRotate.js')).rotateToken(context, body),
  },
  '/v1-k3s/encrypt/status': {
    ...encryption,
    status: 500,
    run: async (context) => (await import('../operations/encryptionStatus.js')).encryptionStatus(context),
  },
  '/v1-k3s/encrypt/config': {
    ...encryption,
    status: 400,
    run: async (context, body) =>
      (await import('../operations/encryption.js')).handleEncryptionRequest(context, body),
  },
  '/v1-k3s/cert/cacerts': {
    who: 'server',
    component: 'certificate',
    status: 500,
    run: async (context, body) => (await import('../operations/rotateCa.js')).rotateCa(context, body),
  },
}

/** Returns `address:port` of all servers, this one first. */
export function serverAddresses(context: ServerContext): string[] {
  const others = memberList(context.store).map((member) => member.address)
  const all = [context.nodeIp, ...others.filter((address) => address !== '')]
  return [...new Set(all)].map((address) => `${address}:${context.port}`)
}

function isAuthorized(level: AccessLevel, user: User | undefined, local: boolean): boolean {
  const inAnyGroup = (groups: string[]): boolean =>
    user?.groups.some((group) => groups.includes(group)) === true
  if (level === 'node') return inAnyGroup(nodeGroups)
  return (level === 'local' && local) || inAnyGroup([serverGroup])
}

/** Handles a request to the supervisor API. `local` is true if it came from this host. @throws ApiError */
export async function handleSupervisorRequest(
  context: ServerContext,
  user: User | undefined,
  path: string,
  body: unknown,
  local: boolean,
): Promise<unknown> {
  if (path.startsWith('/db/') && context.store.kind !== 'etcd')
    throw new ApiError(400, 'BadRequest', 'etcd datastore disabled')
  const route = routes[path]
  if (route === undefined || !isAuthorized(route.who, user, local)) throw forbidden('forbidden')
  // The certificate of a node counts only while its Node exists.
  const node = path === '/v1-k3s/node-register' ? /^system:node:(.+)/.exec(user?.name ?? '')?.[1] : undefined
  if (node !== undefined && !getObject(await context.store.read(), nodes, undefined, node))
    throw notAuthorized
  try {
    return await route.run(context, body as never)
  } catch (error) {
    if (route.component === undefined || error instanceof ApiError) throw error
    throw errorWithId(route.component, route.status ?? 500, error)
  }
}

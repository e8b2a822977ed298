import type { ServerContext } from '../api/context.js'
import { type CriticalConfig, criticalMismatch } from '../config/critical.js'
import type { Client } from '../core/client.js'
import { log, reason } from '../core/log.js'
import { configuredToken, connect, hostPort, serverUrl } from '../node/access.js'
import type { Member } from '../store/members.js'
import type { SharedFiles } from './sharedFiles.js'

async function withClient<T>(
  context: ServerContext,
  server: string,
  user: 'node' | 'server',
  run: (client: Client) => Promise<T>,
): Promise<T> {
  const given = user === 'node' ? configuredToken(context.config, 'agent-token') : undefined
  const token = given ?? configuredToken(context.config) ?? context.token
  const { client } = await connect(`https://${hostPort(serverUrl(server))}`, token, user)
  try {
    return await run(client)
  } finally {
    client.stop()
  }
}

/** Fetches the list of etcd members from a server. */
export async function fetchMembers(context: ServerContext, server: string): Promise<Member[]> {
  return withClient(context, server, 'server', async (client) => {
    try {
      return (await client.call<{ standIn: Member[] }>('GET', '/db/info')).standIn
    } catch (error) {
      throw new Error(`failed to get MemberList from server: ${reason(error)}`)
    }
  })
}

export const fetchSharedFiles = (context: ServerContext, server: string): Promise<SharedFiles> =>
  withClient(context, server, 'server', (client) => client.call('GET', '/v1-k3s/server-bootstrap'))

/** Compares the critical values with a server's. Skips the check if they cannot be read. @throws Error on a mismatch */
async function compareConfiguration(context: ServerContext, server: string): Promise<void> {
  const theirs = await withClient(context, server, 'node', (client) =>
    client.call<{ critical: CriticalConfig }>('GET', '/v1-k3s/config').catch((error: unknown) => {
      log('warning', `Skipping cluster configuration validation: ${reason(error)}`)
      return undefined
    }),
  )
  if (theirs === undefined) return
  const fields = criticalMismatch(theirs.critical, context.critical)
  for (const field of fields) log('warning', `critical configuration mismatched: ${field}`)
  if (fields.length > 0)
    throw new Error(
      'failed to validate server configuration: critical configuration value mismatch between servers',
    )
}

/** Validates the token and the critical values, then fetches the shared files. @throws Error without retrying */
export async function joinCluster(context: ServerContext, server: string): Promise<SharedFiles> {
  if (configuredToken(context.config) === undefined) throw new Error('token is required to join a cluster')
  try {
    await withClient(context, server, 'server', async () => undefined)
  } catch (error) {
    throw new Error(
      `failed to check if bootstrap data has been initialized: failed to validate token: ${reason(error)}`,
    )
  }
  log(
    'info',
    `Managed etcd ${context.config.bool('disable-etcd') ? 'disabled on this node' : 'cluster not yet initialized'}`,
  )
  await compareConfiguration(context, server)
  return fetchSharedFiles(context, server)
}

import { once } from 'node:events'
import net from 'node:net'
import { localKv, update } from '../store/store.js'
import type { ServerContext } from './context.js'
import { ApiError } from './objects.js'
import { forbidden } from './status.js'

const addressesKey = '/apiaddresses'

/** Publishes the address of this API server in the datastore, for etcd-only servers to find. */
export async function announceApi({ config, store, nodeIp }: ServerContext): Promise<void> {
  if (store.kind !== 'etcd' || config.bool('disable-apiserver')) return
  const known = localKv(store).data.get(addressesKey)?.value as string[] | undefined
  if (!known?.includes(nodeIp)) await update<string[]>(store, addressesKey, (old = []) => [...old, nodeIp])
}

async function checkReachable(host: string, port: number): Promise<void> {
  const socket = net.connect(port, host)
  await once(socket, 'connect', { signal: AbortSignal.timeout(2000) }).finally(() => socket.destroy())
}

/**
 * Simulates an etcd-only server, which forwards kubectl requests to another API server. A forwarded request is not local, so
 * /db/info is forbidden. @throws ApiError
 */
export async function requireOtherApi({ store, port }: ServerContext, path: string): Promise<void> {
  const addresses = (localKv(store).data.get(addressesKey)?.value ?? []) as string[]
  await Promise.any(addresses.map((address) => checkReachable(address, port))).catch(() => {
    throw new ApiError(503, 'ServiceUnavailable', 'apiserver disabled')
  })
  if (path === '/db/info') throw forbidden('forbidden')
}

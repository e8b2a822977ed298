import { randomBytes } from 'node:crypto'
import { hostname } from 'node:os'
import { type Connections, createConnections, type OpenConnection } from '../engine/host/connections.js'
import { createTransport, type TransportOptions } from '../transport/index.js'
import { loginName } from '../transport/login.js'
import type { HostLock } from '../transport/session/host-lock.js'
import type { AppOptions } from './options/options.js'

/** Creates the connection pool of a run. `--keep-connections 0` first closes connections kept by earlier runs. */
export async function connectionsFor(
  options: AppOptions,
  output: Pick<TransportOptions, 'ask' | 'warn'>,
  abort: AbortSignal,
  openWith?: OpenConnection,
): Promise<Connections> {
  const seconds = options.keepConnectionsSeconds
  const transport = createTransport({ ...output, lock: lockOf(options), keepMs: (seconds ?? 0) * 1000 })
  if (seconds === 0) await transport.closeKept?.()
  return createConnections(transport, abort, openWith)
}

/** Returns the lock that identifies this run to other runs. Check mode changes nothing, so it needs no lock. */
function lockOf({ check, lockWaitSeconds, playbooks }: AppOptions): HostLock | undefined {
  if (check) return undefined
  const now = new Date()
  const since = now.toISOString().replace(/\.\d+Z$/, 'Z')
  const owner = `${loginName()}@${hostname()}, pid ${process.pid}, since ${since}: ${playbooks.join(' ')}`
  const run = `${now.getTime()}-${randomBytes(8).toString('hex')}`
  return { run, owner, waitSeconds: lockWaitSeconds }
}

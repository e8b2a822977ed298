import { randomBytes } from 'node:crypto'
import { hostname } from 'node:os'
import { type Connections, createConnections } from '../engine/host/connections.js'
import { createTransport, type TransportOptions } from '../transport/index.js'
import { loginName } from '../transport/login.js'
import type { HostLock } from '../transport/session/host-lock.js'
import type { AppOptions } from './options/options.js'

/** The connections of a run. `--keep-connections 0` first closes those that earlier runs have kept. */
export async function connectionsFor(
  options: AppOptions,
  output: Pick<TransportOptions, 'ask' | 'warn'>,
  abort: AbortSignal,
): Promise<Connections> {
  const seconds = options.keepConnectionsSeconds
  const transport = createTransport({ ...output, lock: lockOf(options), keepMs: (seconds ?? 0) * 1000 })
  if (seconds === 0) await transport.closeKept?.()
  return createConnections(transport, abort)
}

/** Who this run is, to another that wants the same hosts. A dry run changes none, and holds none. */
function lockOf({ check, lockWaitSeconds, playbooks }: AppOptions): HostLock | undefined {
  if (check) return undefined
  const now = new Date()
  const since = now.toISOString().replace(/\.\d+Z$/, 'Z')
  const owner = `${loginName()}@${hostname()}, pid ${process.pid}, since ${since}: ${playbooks.join(' ')}`
  const run = `${now.getTime()}-${randomBytes(8).toString('hex')}`
  return { run, owner, waitSeconds: lockWaitSeconds }
}

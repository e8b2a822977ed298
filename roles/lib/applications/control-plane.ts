import type { ApplyHost } from 'tsplay'
import { outputText, shellScript } from 'tsplay/kit'
import type { Lease } from '../kubernetes/api/kinds.js'
import { find, onFailure } from '../kubernetes/api/list.js'
import { readMetrics, startTimeOf } from '../kubernetes/api/metrics.js'
import type { Client } from '../kubernetes/client.js'
import { pollOrStop, waitReporter } from './failure.js'

/* A Service sends requests to an evicted pod until a controller has updated its endpoints, and each proxy has seen that. */

/** A client pauses for up to a minute after its watch has failed. The API server needs some seconds more for its start. */
const reconnectSeconds = 75

/** A new leader needs this long to fill its caches, and a working one renews its Lease more often. */
const leaderSeconds = 5

/** If a Lease was not renewed for this long, leader election is off or broken, and waiting does not help. */
const abandonedSeconds = 600

export interface ControlPlane {
  /** The time of the server, in seconds since 1970. */
  readonly now: number
  /** The Lease of the controller manager. Without an election, there is none. */
  readonly lease: Lease | undefined
  /** When the only API server has started. With several, it is 0, because their clients go to another one at once. */
  readonly started: number
}

/** Returns what would keep the endpoints of an evicted pod in use. */
export function lagOf({ now, lease, started }: ControlPlane): string[] {
  const ageOf = (time = ''): number => now - Date.parse(time) / 1000
  const silence = ageOf(lease?.spec?.renewTime)
  const lacksLeader =
    (silence > leaderSeconds && silence < abandonedSeconds) || ageOf(lease?.spec?.acquireTime) < leaderSeconds
  return [
    ...(lacksLeader ? ['the controller manager'] : []),
    ...(now - started < reconnectSeconds ? ['the nodes to connect to the API again'] : []),
  ]
}

const clockScript = shellScript('read-clock', 'probe', [], 'date +%s')

/**
 * Waits until the control plane has recovered from the restart of a server, and returns whether it had to. After the time limit,
 * it goes on: the wait for the first replacement then reports a controller that does not work.
 */
export async function awaitControlPlane(
  host: ApplyHost,
  client: Client,
  { isOnlyApi, limit }: { isOnlyApi: boolean; limit: number },
): Promise<boolean> {
  const started = isOnlyApi ? startTimeOf(await readMetrics(client)) : 0
  const report = waitReporter(host)
  let hasWaited = false
  const read = async (): Promise<string[]> => {
    const now = Number(outputText((await host.query(clockScript({}))).stdout))
    const lease = await find(client, 'leases', 'kube-controller-manager', { namespace: 'kube-system' })
    return lagOf({ now, lease, started })
  }
  const isOver = (lag: string[] | undefined): boolean => {
    if (!lag) return false
    report(lag)
    hasWaited ||= lag.length > 0
    return lag.length === 0
  }
  await pollOrStop(host, Math.min(limit, 120), () => read().catch(onFailure(() => undefined)), isOver)
  return hasWaited
}

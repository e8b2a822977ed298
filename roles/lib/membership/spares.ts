import { z } from 'tsplay'
import { commandText, hostList, type Problem, refusal } from 'tsplay/kit'
import type { Hosts } from '../cluster/types.js'
import type { PoolSizes } from '../inventory/pool-sizes.js'
import type { PoolRequest } from './pool.js'

/** The hosts that `scale` has left out of their pools, or the reason why they are unknown. Those in `reserve` only join last. */
export type SpareRecord = { readonly hosts: Hosts; readonly reserve?: Hosts } | { readonly unknown: Problem }

/** Returns the ConfigMap with the spare hosts. It is a stored format: see docs/journal.md. */
export const spareConfigMap = (hosts: Hosts, reserve: Hosts = []) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'tsplay-spares', namespace: 'kube-system' },
  data: {
    format: '1',
    hosts: JSON.stringify(hosts),
    ...(reserve.length > 0 && { reserve: JSON.stringify(reserve) }),
  },
})

const unknown = (reason: string, remedy: string): SpareRecord => ({
  unknown: refusal(`the spare hosts are unknown, because ${reason}`, remedy),
})

export const withoutApi: SpareRecord = unknown(
  'no API server is reachable',
  'Repeat the command once the cluster runs',
)

const parseHosts = (text: string): Hosts => z.array(z.string()).parse(JSON.parse(text))

/** @param json the ConfigMap, an empty text if there is none, or null if it cannot be read */
export function readSpares(json: string | null = ''): SpareRecord {
  const name = 'the ConfigMap kube-system/tsplay-spares'
  if (json === null) return unknown(`${name} cannot be read`, 'Repeat the command')
  if (json === '') return { hosts: [] }
  try {
    const { format, hosts, reserve } = JSON.parse(json).data
    return Number(format) > 1
      ? unknown(`${name} has the format ${format}`, 'Use the newer version of tsplay that wrote it')
      : { hosts: parseHosts(hosts), ...(reserve && { reserve: parseHosts(reserve) }) }
  } catch {
    return unknown(`${name} is damaged`, `Delete it, and run ${commandText('scale')} for each pool again`)
  }
}

export interface SpareRequest extends Pick<PoolRequest, 'groups' | 'agents'> {
  readonly sizes: PoolSizes
}

/** What the hosts have of the cluster. */
export interface Presence {
  /** The hosts that are nodes, or have an installation of the cluster that no removal has disabled. */
  readonly installed: Hosts
  /** The empty hosts that were read, and on which no run has begun a join. */
  readonly untouched: Hosts
}

/**
 * Returns the hosts that the record keeps from joining. A declared size decides for its own pool, and an installed host
 * is no spare: a restore may have brought back an old record.
 */
export function recordedSpares(
  record: SpareRecord,
  { groups, agents, sizes }: SpareRequest,
  { installed, untouched }: Presence,
): string[] {
  const overridden = new Set([...installed, ...sizes.flatMap(([pool]) => groups[pool]!)])
  const listed = new Set('hosts' in record ? record.hosts : untouched)
  return agents.filter((host) => listed.has(host) && !overridden.has(host))
}

/**
 * Orders the groups for pools that are below their size. The named hosts of a reset come first, and the reserve
 * last. Nodes keep their order, which decides who leaves.
 */
export function inJoinOrder(
  { groups, names, sizes }: Pick<SpareRequest, 'groups' | 'sizes'> & { readonly names: Hosts },
  record: SpareRecord,
  nodes: Hosts,
): SpareRequest['groups'] {
  const [members, spares] = [new Set(nodes), new Set('hosts' in record ? record.reserve : [])]
  const rank = (host: string): number =>
    members.has(host)
      ? 0
      : names.includes(host) || names.includes(`host/${host}`)
        ? -1
        : Number(spares.has(host))
  const sorted = sizes.map(([pool]) => [pool, groups[pool]!.toSorted((a, b) => rank(a) - rank(b))])
  return { ...groups, ...Object.fromEntries(sorted) }
}

/** Says which hosts do not join, because they may be spares. */
export const heldBackWarnings = (record: SpareRecord, spares: Hosts): Problem[] =>
  'unknown' in record && spares.length > 0
    ? [{ ...record.unknown, cause: `${record.unknown.cause}. So these stay out: ${hostList(spares)}` }]
    : []

/** Returns the next content of the record, or null if it stays as it is. */
export function nextSpares(record: SpareRecord, spares: Hosts): Hosts | null {
  if ('unknown' in record) return null
  const next = [...new Set(spares)].sort()
  return JSON.stringify(next) === JSON.stringify(record.hosts) ? null : next
}

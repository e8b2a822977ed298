import { endpointOf } from '../cluster/address.js'
import type { HostIdentity } from '../cluster/host-match.js'
import { type Identity, isSameCluster } from '../cluster/identity.js'
import type { Text } from '../cluster/types.js'
import { type Found, foundOfK3s, type Installations } from './installations.js'

export type Distribution = 'k3s' | 'kubeadm'

export interface Owner {
  /**
   * `none` means that the host has joined no cluster. `other` includes other distributions.
   * For `unreachable`, each playbook decides how to proceed.
   */
  readonly state: 'none' | 'this' | 'other' | 'unreadable' | 'unreachable'
  /** A message that explains why the installation must not be changed, or null. */
  readonly reason: Text
  readonly cluster: Identity | null
  /** Whether a playbook may wipe the host without confirmation: it belongs to this cluster, or has only tsplay's leftovers. */
  readonly removable: boolean
  /** Set for `other` if all servers of the inventory are empty. */
  readonly orphaned?: true
}

/** The cluster of an inventory. */
export interface Cluster {
  readonly distribution: Distribution
  /** The servers that belong to this cluster. */
  readonly servers: readonly { readonly name: string; readonly cluster: Identity }[]
  /** Whether every server of the inventory was read. */
  readonly complete: boolean
  /** The names and addresses of its API. */
  readonly endpoints: readonly string[]
}

export const foundOf = (host: Installations, distribution: Distribution): Found =>
  distribution === 'k3s' ? foundOfK3s(host.k3s) : host.kubeadm

/** Groups hosts by cluster, preserving their order. */
export function byCluster<Host extends { readonly cluster: Identity }>(hosts: readonly Host[]): Host[][] {
  const groups: Host[][] = []
  for (const host of hosts) {
    const same = groups.filter((group) => group.some(({ cluster }) => isSameCluster(cluster, host.cluster)))
    if (same.length === 0) groups.push([host])
    // A host can match several groups, such as after an interrupted restore. Merge them.
    else same[0]!.push(...same.slice(1).flatMap((group) => groups.splice(groups.indexOf(group), 1)[0]!), host)
  }
  return groups
}

/** Selects the cluster that most servers belong to; the first wins a tie. Servers that were not read are passed as null. */
export function findCluster(
  distribution: Distribution,
  servers: readonly (readonly [name: string, Installations | null])[],
  endpoints: readonly string[],
): Cluster {
  const known = servers.flatMap(([name, host]) => {
    const cluster = host && foundOf(host, distribution).cluster
    return cluster ? [{ name, cluster }] : []
  })
  const [largest = []] = byCluster(known).sort((a, b) => b.length - a.length)
  return { distribution, servers: largest, complete: servers.every(([, host]) => host !== null), endpoints }
}

export function otherDistribution(host: Installations, distribution: Distribution): Text {
  const other = distribution === 'k3s' ? 'kubeadm' : 'k3s'
  return foundOf(host, other).present ? other : host.other
}

/** Whether the node's server URL points to one of these names or addresses. */
export const joins = (
  host: Installations,
  distribution: Distribution,
  endpoints: readonly string[],
): boolean => endpoints.includes(endpointOf(foundOf(host, distribution).server)?.host ?? '')

/** Determines whether a host belongs to the given cluster, to another one, or to none. */
export function ownerOf(name: string, host: Installations | null, targetCluster: Cluster): Owner {
  if (host === null) return { state: 'unreachable', reason: null, cluster: null, removable: false }
  const { present, cluster, ours, problem } = foundOf(host, targetCluster.distribution)
  const notOwned = (state: 'other' | 'unreadable', reason: string): Owner => ({
    state,
    reason,
    cluster,
    removable: false,
  })
  const other = otherDistribution(host, targetCluster.distribution)
  if (other !== null)
    return notOwned(
      'other',
      `${name} has ${other}, but the inventory is for ${targetCluster.distribution}, so it is left alone`,
    )
  if (problem !== null)
    return notOwned(
      'unreadable',
      `the ${targetCluster.distribution} of ${name} cannot be read, so it is left alone: ${problem}`,
    )
  if (cluster === null) {
    const reason =
      present && !ours
        ? `${name} has a ${targetCluster.distribution} that tsplay did not install, so it is left alone`
        : null
    return { state: 'none', reason, cluster, removable: ours }
  }

  const [first] = targetCluster.servers
  const member: Owner = { state: 'this', reason: null, cluster, removable: true }
  if (targetCluster.servers.some((each) => isSameCluster(each.cluster, cluster))) return member
  const foreignMessage = `${name} belongs to another cluster, so it is left alone`
  if (first !== undefined) return notOwned('other', `${foreignMessage}: its CA is not that of ${first.name}`)
  if (targetCluster.complete)
    return {
      ...notOwned(
        'other',
        `${name} has a cluster, so it is left alone: the servers of the inventory are empty`,
      ),
      orphaned: true,
    }
  // With no server to compare against, a matching server URL is enough to manage the node, but not to wipe it.
  if (joins(host, targetCluster.distribution, targetCluster.endpoints)) return { ...member, removable: false }
  return notOwned(
    'unreadable',
    `the cluster of ${name} is unknown, so it is left alone: no server was read, and it joins no address of the inventory`,
  )
}

/** Returns which node a host says it is, or null if the host could not be read. */
export function identityOf(host: Installations | null, targetCluster: Cluster): HostIdentity | null {
  const { state } = ownerOf('', host, targetCluster)
  if (host === null || state === 'unreadable') return null
  const { node, halfway } = foundOf(host, targetCluster.distribution)
  const identity = { node: node ?? host.hostname, machine: host.machine_id, joined: state === 'this' }
  return halfway && state !== 'other' ? { ...identity, halfway } : identity
}

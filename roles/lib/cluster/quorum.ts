import { hostList, optionText, type Reason, refusal, withCode } from 'tsplay/kit'
import type { ClusterNode } from './cluster-view.js'

/** Returns the number of healthy members that etcd needs for a quorum. */
export const quorumOf = (members: number): number => Math.floor(members / 2) + 1

type Member = Pick<ClusterNode, 'name' | 'etcd' | 'ready' | 'voter'>

/** Returns the etcd members, split into healthy and unhealthy ones. */
export function membersOf<M extends Member>(nodes: readonly M[]): { all: M[]; healthy: M[]; unhealthy: M[] } {
  const all = nodes.filter(({ etcd }) => etcd)
  return {
    all,
    healthy: all.filter(({ ready, voter }) => ready && voter),
    unhealthy: all.filter(({ ready, voter }) => !ready || !voter),
  }
}

/** Returns an error message if restarting this server is unsafe because another etcd member is unhealthy. */
export function restartProblem(name: string, nodes: readonly Member[]): string | undefined {
  const others = nodes.filter((node) => node.name !== name)
  if (others.length === nodes.length || !nodes.some((node) => node.name === name && node.etcd))
    return undefined
  const down = membersOf(others).unhealthy.map((node) => node.name)
  return down.length === 0
    ? undefined
    : `etcd also needs ${hostList(down, { isOrdered: true })}, which is not Ready or does not vote yet`
}

/** Checks that the remaining members have a quorum and, unless `force` is set, that all of them are healthy. */
export function removalProblem(stay: readonly Member[], force: boolean): Reason | undefined {
  const { all, healthy, unhealthy } = membersOf(stay)
  const quorum = quorumOf(all.length)
  const lost = healthy.length < quorum
  if (!lost && (unhealthy.length === 0 || force)) return undefined
  const down = unhealthy.map(({ name }) => name).join(', ')
  return withCode(
    lost ? 'member-down' : 'fragile-quorum',
    refusal(
      `${healthy.length} of ${all.length} etcd members would work, and ${quorum} are needed; not working: ${down}`,
      lost
        ? 'The cluster would stop, so no option overrides this'
        : `The next failure would stop the cluster; to continue anyway, add ${optionText('force')}`,
      `Repair or remove ${down} first`,
    ),
  )
}

/** Warns about each zone whose failure would break the etcd quorum. `zones` has each member's zone, or null if unknown. */
export function zoneWarnings(zones: readonly (string | null)[]): string[] {
  const { length: members } = zones
  if (members < 2) return []
  return [...new Set(zones)].flatMap((zone) => {
    const memberCount = zones.filter((other) => other === zone).length
    if (zone === null || members - memberCount >= quorumOf(members)) return []
    return `zone ${zone} has ${memberCount} of ${members} etcd members, so the cluster stops if it fails: spread the servers over three zones`
  })
}

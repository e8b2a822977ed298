import type { ClusterNode } from './cluster-view.js'

/** How many members of etcd must work so that the cluster does. */
export const quorumOf = (members: number): number => Math.floor(members / 2) + 1

type Member = Pick<ClusterNode, 'name' | 'etcd' | 'ready' | 'voter'>

/** The members of etcd: those that work, and those that do not. */
export function membersOf<M extends Member>(nodes: readonly M[]): { all: M[]; healthy: M[]; unhealthy: M[] } {
  const all = nodes.filter(({ etcd }) => etcd)
  return {
    all,
    healthy: all.filter(({ ready, voter }) => ready && voter),
    unhealthy: all.filter(({ ready, voter }) => !ready || !voter),
  }
}

/** Why a server cannot be stopped for a moment: another member of etcd does not work. undefined: it can be. */
export function restartProblem(name: string, nodes: readonly Member[]): string | undefined {
  const others = nodes.filter((node) => node.name !== name)
  if (others.length === nodes.length || !nodes.some((node) => node.name === name && node.etcd))
    return undefined
  const down = membersOf(others).unhealthy.map((node) => node.name)
  return down.length === 0
    ? undefined
    : `etcd also needs ${down.join(', ')}, which is not Ready or does not vote yet`
}

/** Warns of each zone without which etcd has no quorum. `zones` has one entry for each member; null if its zone is not known. */
export function zoneWarnings(zones: readonly (string | null)[]): string[] {
  const { length: members } = zones
  if (members < 2) return []
  return [...new Set(zones)].flatMap((zone) => {
    const held = zones.filter((other) => other === zone).length
    if (zone === null || members - held >= quorumOf(members)) return []
    return `zone ${zone} has ${held} of ${members} etcd members, so the cluster stops if it fails: spread the servers over three zones`
  })
}

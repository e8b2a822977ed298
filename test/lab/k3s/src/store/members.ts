import type { Kv } from './kv.js'

/** A member of the etcd cluster. `address` is the host's IP, which peers connect to on port 2380. */
export interface Member {
  id: string
  name: string
  nodeName: string
  address: string
  learner: boolean
  /** The time it was added, in ms since the epoch. */
  since: number
  /** True once its Node has existed. If that Node is deleted later, the member is removed. */
  registered?: boolean
}

export const membersKey = '/members'
export const removedKey = '/removed-members'
/** The key of the Kubernetes lease `k3s-etcd`, whose holder manages the etcd members. */
export const leaseKey = '/lease/k3s-etcd'

export function membersOf(kv: Kv): Member[] {
  return (kv.data.get(membersKey)?.value as Member[] | undefined) ?? []
}

/** Returns the IDs of removed members. Their messages are answered with `removed`, and they can never rejoin. */
export function removedIds(kv: Kv): string[] {
  return (kv.data.get(removedKey)?.value as string[] | undefined) ?? []
}

export function votersOf(members: readonly Member[]): Member[] {
  return members.filter((member) => !member.learner)
}

/** Returns the minimum number of voters that must agree. */
export function quorum(voters: number): number {
  return Math.floor(voters / 2) + 1
}

/** Whether the live members form a quorum of the voters. */
export function hasQuorum(members: readonly Member[], live: ReadonlySet<string>): boolean {
  const voters = votersOf(members)
  return voters.filter((member) => live.has(member.id)).length >= quorum(voters.length)
}

/**
 * Returns etcd's error message if a member cannot be added now, or undefined if it can.
 * etcd allows one learner at a time, and none without a quorum of live voters.
 */
export function addMemberProblem(
  members: readonly Member[],
  live: ReadonlySet<string>,
  nodeName: string,
): string | undefined {
  if (members.some((member) => member.nodeName === nodeName))
    return 'duplicate node name found, please use a unique name for this node'
  if (members.some((member) => member.learner)) return 'etcdserver: too many learner members in cluster'
  if (!hasQuorum(members, live)) return 'etcdserver: unhealthy cluster'
  return undefined
}

/** Returns etcd's error message if a member cannot be removed now, or undefined if it can. */
export function removeMemberProblem(
  members: readonly Member[],
  live: ReadonlySet<string>,
  id: string,
): string | undefined {
  const rest = members.filter((member) => member.id !== id)
  if (rest.length === members.length) return 'etcdserver: member not found'
  if (votersOf(rest).length === 0 || !hasQuorum(rest, live))
    return 'etcdserver: re-configuration failed due to not enough started members'
  return undefined
}

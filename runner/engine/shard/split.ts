import { createHash } from 'node:crypto'

/** One of `count` parts of the hosts. `index` starts at 1. */
export interface Shard {
  readonly index: number
  readonly count: number
}

/** The shard of a host depends on its name alone: not on the play, the limit, or the other hosts of the inventory. */
export function shardOf(host: string, count: number): number {
  return (createHash('sha256').update(host).digest().readUInt32BE() % count) + 1
}

/** The hosts that belong to a shard; all of them without one. */
export function hostsIn(shard: Shard | undefined, hosts: readonly string[]): readonly string[] {
  return shard ? hosts.filter((host) => shardOf(host, shard.count) === shard.index) : hosts
}

export const shardName = ({ index, count }: Shard): string => `${index}/${count}`

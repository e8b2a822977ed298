import { createHash } from 'node:crypto'

/** One of `count` partitions of the hosts. `index` starts at 1. */
export interface Shard {
  readonly index: number
  readonly count: number
}

/** Returns a host's shard. It depends only on the host's name, not on the play, the limit or the other hosts. */
export function shardOf(host: string, count: number): number {
  return (createHash('sha256').update(host).digest().readUInt32BE() % count) + 1
}

/** Returns the hosts that belong to the shard, or all hosts if the run is not sharded. */
export function hostsIn(shard: Shard | undefined, hosts: readonly string[]): readonly string[] {
  return shard ? hosts.filter((host) => shardOf(host, shard.count) === shard.index) : hosts
}

export const shardName = ({ index, count }: Shard): string => `${index}/${count}`

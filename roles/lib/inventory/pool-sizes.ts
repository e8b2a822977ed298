import { didYouMean, type Problem, wrongSetting } from 'tsplay/kit'

/** `cluster_pool_sizes`, as pairs of a group and its number of nodes. */
export type PoolSizes = readonly (readonly [string, number])[]

interface Members {
  readonly groups: Readonly<Record<string, readonly string[]>>
  readonly agents: readonly string[]
}

/** Matches the built-in groups and the groups that playbooks create during a run, including their old k3s_ names. */
const reservedGroups = /^(all|ungrouped|(kube|k3s)_(join|leave|stay|idle|spare|removes))$/

/** Returns the groups that contain only agents. */
export const poolsOf = ({ groups, agents }: Members): string[] =>
  Object.keys(groups).filter(
    (name) =>
      !reservedGroups.test(name) &&
      groups[name]!.length > 0 &&
      groups[name]!.every((host) => agents.includes(host)),
  )

export const sharesHosts = ({ groups }: Members, a: string, b: string): boolean =>
  groups[a]!.some((host) => groups[b]?.includes(host))

/** Refuses a name that is not a pool. */
export function unknownPool(setting: string, name: string, pools: readonly string[]): Problem {
  const guess = didYouMean(name, pools)
  const advice = guess
    ? `Did you mean '${guess}'?`
    : `Name a group that has only agents: ${pools.join(', ') || 'there is none'}`
  return wrongSetting({ setting, path: [name] }, `there is no pool '${name}'`, advice)
}

/** Checks `cluster_pool_sizes` against the groups of the inventory. */
export function sizeProblems(sizes: PoolSizes, members: Members): Problem[] {
  const pools = poolsOf(members)
  return sizes.flatMap(([name, size], at) => {
    const place = { setting: 'cluster_pool_sizes', path: [name] }
    const count = members.groups[name]?.length
    if (count === undefined || (count > 0 && !pools.includes(name)))
      return unknownPool(place.setting, name, pools)
    if (size < 0 || size > count)
      return wrongSetting(
        place,
        `the pool ${name} cannot have ${size} nodes`,
        `Use a number from 0 to ${count}, or add hosts to the group`,
      )
    const other = sizes.slice(at + 1).find(([each]) => sharesHosts(members, name, each))
    return other
      ? wrongSetting(
          place,
          `the sizes ${name}=${size} and ${other.join('=')} apply to the same hosts`,
          'Remove one of them',
        )
      : []
  })
}

/** Returns the setting for these sizes, as a line of an inventory. */
export const sizesLine = (sizes: PoolSizes): string =>
  `cluster_pool_sizes: { ${sizes.map((pair) => pair.join(': ')).join(', ')} }`

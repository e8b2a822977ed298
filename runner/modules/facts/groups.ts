/** Facts are gathered in groups. A group that was not requested is absent from `facts`. */
export const factGroups = ['min', 'hardware', 'network', 'virtual', 'firewall', 'local'] as const

export type FactGroup = (typeof factGroups)[number]

/** Maps Ansible's finer-grained subset names to the group that contains them. */
const groupBySubset: Readonly<Record<string, FactGroup>> = {
  ...byName('min', 'apparmor caps cmdline date_time distribution env fips kernel lsb machine machine_id'),
  ...byName(
    'min',
    'pkg_mgr platform python selinux service_mgr ssh_pub_keys system user architecture os_family',
  ),
  ...byName('min', 'distribution_version distribution_release distribution_major_version kernel_version'),
  ...byName('min', 'python_version loadavg systemd'),
  ...byName('hardware', 'devices mounts processor processor_cores processor_count memory'),
  ...byName('network', 'default_ipv4 default_ipv6 all_ipv4_addresses all_ipv6_addresses dns interfaces'),
  ...byName(
    'virtual',
    'virtualization_role virtualization_type virtualization_tech_guest virtualization_tech_host',
  ),
}

/** External fact collectors that Ansible supports. Their names are accepted and ignored. */
const externalCollectors = new Set(['facter', 'ohai'])

function byName(group: FactGroup, names: string): Record<string, FactGroup> {
  return Object.fromEntries(names.split(' ').map((name) => [name, group]))
}

const groupOf = (name: string, groups: readonly string[]): string | undefined =>
  groups.find((group) => group === name) ??
  (Object.hasOwn(groupBySubset, name) ? groupBySubset[name] : undefined)

/** Returns whether a `gather_subset` entry is valid. As in Ansible, any name may be excluded with `!`. */
export function isSubset(word: string, groups: readonly string[]): boolean {
  return (
    word.startsWith('!') ||
    word === 'all' ||
    externalCollectors.has(word) ||
    groupOf(word, groups) !== undefined
  )
}

/**
 * Resolves `gather_subset` to groups by Ansible's rules. `min` is included unless `!min` is given. A list of only exclusions
 * starts from all groups. An explicitly named group overrides an exclusion. Excluding a finer-grained name, such as `!mounts`,
 * has no effect.
 */
export function groupsOf(subset: readonly string[], groups: readonly string[]): readonly string[] {
  const included = new Set<string>()
  const excluded = new Set<string>()
  let all = !subset.some((word) => !word.startsWith('!'))
  for (const word of subset) {
    if (word === 'all') all = true
    else if (word === '!all') for (const group of groups) group === 'min' || excluded.add(group)
    else if (word.startsWith('!')) excluded.add(word.slice(1))
    else if (groupOf(word, groups)) included.add(groupOf(word, groups)!)
  }
  return groups.filter((group) => included.has(group) || ((all || group === 'min') && !excluded.has(group)))
}

/** The modules that only gather facts. */
export const factModules: ReadonlySet<string> = new Set(['setup', 'package_facts', 'service_facts', 'getent'])

/** Returns whether a module's result contains facts to store for the host. */
export const givesFacts = (module: string): boolean => factModules.has(module) || module === 'hostname'

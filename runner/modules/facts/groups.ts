/** Facts are asked for by group; a group that was not asked for is missing from `facts`. */
export const factGroups = ['min', 'hardware', 'network', 'virtual', 'firewall', 'local'] as const

export type FactGroup = (typeof factGroups)[number]

/** Ansible's finer names, by the group that holds what they name. */
const finer: Readonly<Record<string, FactGroup>> = {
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

/** Other programs that Ansible can ask; here there is nothing to leave out, and nothing comes of asking. */
const foreign = new Set(['facter', 'ohai'])

function byName(group: FactGroup, names: string): Record<string, FactGroup> {
  return Object.fromEntries(names.split(' ').map((name) => [name, group]))
}

const groupOf = (name: string, groups: readonly string[]): string | undefined =>
  groups.find((group) => group === name) ?? (Object.hasOwn(finer, name) ? finer[name] : undefined)

/** Whether a word of `gather_subset` means something; what is left out may have any name, as in Ansible. */
export function isSubset(word: string, groups: readonly string[]): boolean {
  return word.startsWith('!') || word === 'all' || foreign.has(word) || groupOf(word, groups) !== undefined
}

/**
 * The groups that `gather_subset` asks for, by Ansible's rules: `min` always comes unless `!min` says otherwise, words with
 * `!` alone leave out of everything, and what is asked for by name comes although a `!` covers it. A finer name with `!`
 * (`!mounts`) leaves nothing out: its group stays whole.
 */
export function groupsOf(subset: readonly string[], groups: readonly string[]): readonly string[] {
  const asked = new Set<string>()
  const left = new Set<string>()
  let all = !subset.some((word) => !word.startsWith('!'))
  for (const word of subset) {
    if (word === 'all') all = true
    else if (word === '!all') for (const group of groups) group === 'min' || left.add(group)
    else if (word.startsWith('!')) left.add(word.slice(1))
    else if (groupOf(word, groups)) asked.add(groupOf(word, groups)!)
  }
  return groups.filter((group) => asked.has(group) || ((all || group === 'min') && !left.has(group)))
}

/** Modules that do nothing but gather facts of their host. */
export const factModules: ReadonlySet<string> = new Set(['setup', 'package_facts', 'service_facts', 'getent'])

/** Whether the result of a module has facts of its host, which hold from then on. */
export const givesFacts = (module: string): boolean => factModules.has(module) || module === 'hostname'

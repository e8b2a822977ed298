import type { SystemFacts } from '../../cluster/types.js'

/** The facts that the checks read. */
export interface PreflightFacts {
  readonly os: SystemFacts['os']
  readonly cmdline: string
  readonly machine: string
  readonly arch: string
  readonly init: string
  readonly cgroup: { readonly version: number | null; readonly controllers: readonly string[] }
  readonly cpu: { readonly count: number }
  readonly memory: { readonly total_mb: number; readonly swap_mb: number }
  readonly raspberry_pi: string | null
  readonly network: {
    readonly interfaces: readonly {
      readonly name: string
      readonly ipv4: readonly string[]
      readonly ipv6: readonly string[]
    }[]
    readonly default_ipv4: { readonly interface: string | null }
    readonly default_ipv6: { readonly interface: string | null }
  }
}

/** The identity of a host, for comparison with the others. */
export interface HostIdentity {
  readonly host: string
  readonly node_name: string
  readonly machine_id: string | null
  /** The MAC address of the card that the node uses. */
  readonly mac: string | null
  readonly product_uuid: string | null
  /** The offset of the host's clock from the controller's, in milliseconds; positive if the host is ahead. */
  readonly clock_ms: number
}

export interface HostLimits {
  readonly memory_mb: number
  readonly clock_skew_ms: number
  readonly swap: boolean
}

/** Finds duplicate names and machine IDs, and clock skew. */
export function identityProblems(
  identity: HostIdentity,
  all: readonly HostIdentity[],
  /** The names of existing nodes whose hosts are not in this run. */
  takenNames: readonly string[],
  { clock_skew_ms }: Pick<HostLimits, 'clock_skew_ms'>,
  medianClockMs = medianClock(all),
): readonly string[] {
  const { node_name: name, machine_id: id, mac } = identity
  const others = all.filter(({ host }) => host !== identity.host)
  return [
    ...(isNodeName(name)
      ? []
      : [`hostname: '${name}' is not valid for a node: use lower-case letters, digits, dots and hyphens`]),
    ...(name === 'localhost' ? ['hostname: the host is called localhost: give it a unique name'] : []),
    ...others
      .filter((other) => other.node_name === name)
      .map(({ host }) => `hostname: '${name}' is also the name of ${host}: nodes need unique names`),
    ...(takenNames.includes(name)
      ? [`hostname: the cluster already has a node '${name}': rename this host, or remove that node`]
      : []),
    ...others
      .filter((other) => id !== null && other.machine_id === id)
      .map(
        ({ host }) =>
          `identity: ${host} has the same machine-id, as clones do: remove /etc/machine-id, run systemd-machine-id-setup and reboot`,
      ),
    ...others
      .filter((other) => mac !== null && other.mac === mac)
      .map(({ host }) => `identity: ${host} has the same MAC address, ${mac}`),
    ...clockProblems(identity.clock_ms - medianClockMs, clock_skew_ms),
  ]
}

export const clockProblems = (skew: number, limit: number): string[] =>
  Math.abs(skew) <= limit
    ? []
    : [
        `clock: ${Math.round(Math.abs(skew) / 1000)} s ${skew < 0 ? 'behind' : 'ahead of'} the other hosts: ` +
          'certificates and etcd need synchronised clocks; run an NTP client',
      ]

/** Finds hosts whose firmware reports the same UUID. */
export const sameMachines = (identity: HostIdentity, all: readonly HostIdentity[]): readonly string[] =>
  all
    .filter(
      ({ host, product_uuid: id }) => id !== null && id === identity.product_uuid && host !== identity.host,
    )
    .map(
      ({ host }) =>
        `identity: ${host} has the same product_uuid, ${identity.product_uuid}, as clones do: give the machine a new UUID in its hypervisor`,
    )

const isNodeName = (name: string): boolean =>
  name.length <= 253 && /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/.test(name)

export const medianClock = (hosts: readonly Pick<HostIdentity, 'clock_ms'>[]): number =>
  hosts.map(({ clock_ms }) => clock_ms).sort((a, b) => a - b)[Math.floor((hosts.length - 1) / 2)] ?? 0

/** The maximum number of duplicate hosts to report for one value. */
const maxDuplicates = 10

/** Maps each host to the other hosts that share its node name, machine ID, MAC address or UUID. */
export function twinsOf(hosts: readonly HostIdentity[]): Readonly<Record<string, readonly HostIdentity[]>> {
  const keysOf = (identity: HostIdentity): string[] =>
    (['node_name', 'machine_id', 'mac', 'product_uuid'] as const).flatMap((field) =>
      identity[field] === null ? [] : [`${field} ${identity[field]}`],
    )
  const hostsByValue = new Map<string, HostIdentity[]>()
  for (const identity of hosts)
    for (const key of keysOf(identity)) {
      const found = hostsByValue.get(key) ?? []
      if (found.length <= maxDuplicates) hostsByValue.set(key, [...found, identity])
    }
  const findDuplicates = (identity: HostIdentity): HostIdentity[] =>
    [...new Set(keysOf(identity).flatMap((key) => hostsByValue.get(key)!))].filter(
      (other) => other !== identity,
    )
  return Object.fromEntries(hosts.map((identity) => [identity.host, findDuplicates(identity)]))
}

/** Checks that the machine meets the system requirements of a node. */
export function systemProblems(
  facts: PreflightFacts,
  { memory_mb, swap }: HostLimits,
  { server, distribution }: { readonly server: boolean; readonly distribution: string },
): readonly string[] {
  const { memory, init, arch, cgroup, network } = facts
  const routes = [network.default_ipv4.interface, network.default_ipv6.interface]
  return [
    ...(memory.total_mb >= memory_mb
      ? []
      : [`memory: ${memory.total_mb} MiB, but ${server ? 'a server' : 'an agent'} needs ${memory_mb} MiB`]),
    ...(swap || memory.swap_mb === 0
      ? []
      : [`swap: ${memory.swap_mb} MiB are in use: run swapoff -a and remove swap from /etc/fstab`]),
    ...(['systemd', 'openrc'].includes(init)
      ? []
      : [`system: the init is ${init}, but ${distribution} needs systemd or OpenRC`]),
    ...(['amd64', 'arm64', 'arm', ...(distribution === 'k3s' ? [] : ['s390x'])].includes(arch)
      ? []
      : [`system: ${distribution} has no binaries for ${facts.machine}`]),
    // node_prep enables memory accounting on a Raspberry Pi.
    ...requiredControllers(cgroup.version)
      .filter((name) => !cgroup.controllers.includes(name))
      .filter((name) => !(name === 'memory' && facts.raspberry_pi !== null))
      .map(
        (name) =>
          `cgroup: the kernel has no ${name} controller (cgroup v${cgroup.version}), so ${distribution} would not start: ${controllerRemedy(name, facts.cmdline)}`,
      ),
    ...(routes.some((name) => name !== null)
      ? []
      : [
          `route: no default route, which ${distribution} needs to find its address; one over a dummy interface is enough`,
        ]),
  ]
}

/** Returns the cgroup controllers that the kubelet needs to start. */
const requiredControllers = (version: number | null): readonly string[] =>
  version === 2 ? ['cpu', 'cpuset', 'memory'] : ['memory']

/** Returns advice for a missing cgroup controller. Only the memory controller is ever disabled by default. */
function controllerRemedy(name: string, cmdline: string): string {
  if (name === 'memory') return 'boot with cgroup_enable=memory'
  return new RegExp(`cgroup_disable=(\\S*,)?${name}\\b`).test(cmdline)
    ? `remove ${name} from cgroup_disable on the kernel command line`
    : 'boot a kernel that has it; in a container, let the host delegate it'
}

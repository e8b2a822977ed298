import { pure } from 'tsplay'
import type { Hosts, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { HostFacts } from 'tsplay/roles/lib/k3s/types.js'

/** Returns the reasons why k3s cannot run rootless on a host. */
export const k3sRootlessProblems = pure(
  (input: {
    k3s_rootless_uid: Text
    k3s_rootless_user: string
    inventory_hostname: string
    k3s_nodes: Hosts
    facts: HostFacts
    k3s_rootless_probe_fields: readonly (readonly string[])[]
    k3s_rootless_args: string
    k3s_binary_path: string
  }) => {
    const { inventory_hostname: host, facts, k3s_nodes: nodes } = input
    const hasNoNamespaces = input.k3s_rootless_probe_fields.some(
      ([kind, count]) => kind === 'userns' && count === '0',
    )
    const checks: readonly (readonly [boolean, string])[] = [
      [input.k3s_rootless_uid === null, `the user ${input.k3s_rootless_user} does not exist on ${host}`],
      [input.k3s_rootless_uid === '0', 'k3s_rootless_user must not be root: for root, use k3s_server'],
      [nodes.length !== 1, `k3s without root supports one node only, but the inventory has ${nodes.length}`],
      [
        facts.init !== 'systemd',
        `k3s without root needs systemd, but the init of this host is ${facts.init}`,
      ],
      [
        facts.k3s.role !== null,
        `another k3s, which runs as root, is installed on ${host} and uses the same ports: reset it first`,
      ],
      [
        facts.cgroup.version !== 2,
        `${host} uses cgroup v1, but k3s without root needs cgroup v2: boot with ` +
          'systemd.unified_cgroup_hierarchy=1',
      ],
      [hasNoNamespaces, 'the kernel allows no user namespaces: raise user.max_user_namespaces'],
      [
        input.k3s_rootless_probe_fields.some(([kind]) => kind === 'confined'),
        'AppArmor allows no user namespaces: write "abi <abi/4.0>, ' +
          `profile k3s ${input.k3s_binary_path} flags=(unconfined) { userns, }" to /etc/apparmor.d/k3s, and run systemctl reload apparmor`,
      ],
      [
        /--(agent-)?token[ =]/.test(input.k3s_rootless_args),
        'every user of the host could read a token in k3s_rootless_args: set it in server_config_yaml',
      ],
    ]
    const foreign = input.k3s_rootless_probe_fields.filter(([kind]) => kind === 'foreign')
    return [
      ...checks.flatMap(([isProblem, text]) => (isProblem ? [text] : [])),
      ...foreign.map(
        ([, ...path]) => `tsplay did not write ${path.join(' ')}, and would replace it: move it away`,
      ),
    ]
  },
)

const packages: Readonly<Record<string, readonly string[]>> = {
  debian: ['uidmap', 'libpam-systemd', 'dbus-user-session'],
}

/** Returns the packages that provide newuidmap, the systemd user instance, the user's D-Bus and the snapshotter. */
export const k3sRootlessPackages = pure(({ facts }: { facts: HostFacts }) => [
  ...(facts.os.family === 'redhat' ? ['shadow-utils'] : (packages[facts.os.family] ?? ['shadow'])),
  'fuse3',
])

/** Returns the subordinate UID and GID ranges to add for the user. They start after all existing ranges. */
export const k3sRootlessRanges = pure(
  ({
    k3s_rootless_probe_fields: probeFields,
  }: {
    k3s_rootless_probe_fields: readonly (readonly string[])[]
  }) =>
    ['subuid', 'subgid']
      .filter((kind) => !probeFields.some(([found, , count]) => found === kind && Number(count) >= 65536))
      .map((kind) => {
        const ends = probeFields
          .filter((words) => words.includes(kind))
          .map((words) => Number(words.at(-2)) + Number(words.at(-1)))
        return { kind, first: Math.max(100000, ...ends) }
      }),
)

/** Returns the sysctls to set. Only Debian kernels have a sysctl for unprivileged user namespaces. */
export const k3sRootlessSysctls = pure(
  ({
    k3s_rootless_probe_fields: probeFields,
  }: {
    k3s_rootless_probe_fields: readonly (readonly string[])[]
  }) => [
    { name: 'net.ipv4.ip_forward', value: '1' },
    ...(probeFields.some(([kind]) => kind === 'clone')
      ? [{ name: 'kernel.unprivileged_userns_clone', value: '1' }]
      : []),
  ],
)

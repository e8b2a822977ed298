import { expect, it } from 'vitest'
import { k3sSettingsCheckModule } from '../../../roles/k3s_cluster/library/k3s_settings_check.js'
import { findingProblems } from '../../../roles/lib/host/preflight/findings.js'
import { preflightTargets } from '../../../roles/lib/host/preflight/targets.js'
import { settingsProblems } from '../../../roles/lib/k3s/settings.js'
import { kubePreflightModule } from '../../../roles/preflight/library/kube_preflight.js'
import { type HostFixture, onEach } from './variables.js'

/** The facts of a host that passes all checks. */
const facts = {
  hostname: 'h',
  os: { family: 'debian', id: 'debian', version: '13', major: '13' },
  cmdline: '',
  machine_id: null as string | null,
  arch: 'amd64',
  machine: 'x86_64',
  init: 'systemd',
  cgroup: { version: 2, controllers: ['cpu', 'cpuset', 'io', 'memory'] },
  cpu: { count: 4 },
  memory: { total_mb: 4000, swap_mb: 0 },
  raspberry_pi: null as string | null,
  firmware: {} as { product_uuid?: string },
  virtualization: 'kvm',
  time: { offset_ms: 0 },
  network: {
    default_ipv4: { interface: 'eth0' as string | null },
    default_ipv6: { interface: null },
    interfaces: [{ name: 'eth0', mac: null as string | null, ipv4: ['192.0.2.1'], ipv6: [] }],
  },
  firewall: { ufw: 'inactive', firewalld: 'absent', nftables: 'inactive', nftables_tables: [] as string[] },
  k3s: { role: null as string | null, service: 'absent', installed: null },
}
const withMac = (mac: string) => ({
  network: { ...facts.network, interfaces: [{ ...facts.network.interfaces[0]!, mac }] },
})

interface Host {
  facts?: Partial<typeof facts>
  vars?: Record<string, unknown>
}

/** Returns the problems or warnings of server s and agents a and b, with the given overrides. */
function problems(
  given: Partial<Record<'s' | 'a' | 'b', Host>>,
  vars: Record<string, unknown> = {},
  field: 'problems' | 'warnings' = 'problems',
  groups = { server: ['s'], agent: ['a', 'b'] },
) {
  const hostOf = (name: 's' | 'a' | 'b') => ({
    vars: { ...vars, ...given[name]?.vars },
    magic: {
      groups,
      ansible_play_hosts: ['s', 'a', 'b'],
      facts: { ...facts, hostname: name, ...given[name]?.facts },
    },
  })
  const hosts = { s: hostOf('s'), a: hostOf('a'), b: hostOf('b') }
  const args = Object.entries(variables).map(
    ([name, variable]) => [name, onEach(['k3s_cluster', 'preflight'], hosts, variable)] as const,
  )
  const check = (host: keyof typeof hosts) => {
    const hostArgs = Object.fromEntries(args.map(([name, values]) => [name, values[host]]))
    const others = Object.values(args.find(([name]) => name === 'identity')![1])
    const findings = (hosts[host] as HostFixture).vars?.preflight_probe as
      | { stdout_lines: string[] }
      | undefined
    const all = { ...hostArgs, others, findings: findings?.stdout_lines ?? [] }
    const result = kubePreflightModule.run(kubePreflightModule.args.parse(all), {} as never)
    return (result as { fields: Record<typeof field, string[]> }).fields[field]
  }
  return { s: check('s'), a: check('a'), b: check('b') }
}

/** Maps each module argument to the role variable that provides it. */
const variables = {
  identity: 'preflight_identity',
  taken: 'preflight_taken',
  host: 'preflight_host',
  limits: 'preflight_limits',
  cluster: 'preflight_cluster',
  skip: 'preflight_skip',
}
const noProblems = { s: [], a: [], b: [] }

it('reports no problems for suitable hosts', () => {
  expect(problems({})).toEqual(noProblems)
})

it.each<[string, Host, RegExp]>([
  [
    'a name with an underscore',
    { facts: { hostname: 'my_host' } },
    /^hostname: 'my_host' is not valid for a node: use lower-case letters/,
  ],
  [
    'a name that ends in a hyphen',
    { facts: { hostname: 'host-' } },
    /^hostname: 'host-' is not valid for a node/,
  ],
  [
    'a name that is too long',
    { facts: { hostname: 'h'.repeat(254) } },
    /^hostname: 'h{254}' is not valid for a node/,
  ],
  [
    'the name localhost',
    { facts: { hostname: 'localhost' } },
    /^hostname: the host is called localhost: give it a unique name/,
  ],
  [
    'a name that another node in the cluster already has',
    { vars: { preflight_taken: ['a'] } },
    /^hostname: the cluster already has a node 'a'/,
  ],
  [
    'too little memory',
    { facts: { memory: { total_mb: 399, swap_mb: 0 } } },
    /^memory: 399 MiB, but an agent needs 400 MiB$/,
  ],
  [
    'active swap when swap is not allowed',
    { facts: { memory: { total_mb: 4000, swap_mb: 512 } }, vars: { preflight_swap: false } },
    /^swap: 512 MiB are in use: run swapoff -a and remove swap from \/etc\/fstab$/,
  ],
  [
    'an unsupported init system',
    { facts: { init: 'runit' } },
    /^system: the init is runit, but k3s needs systemd or OpenRC$/,
  ],
  [
    'an unsupported architecture',
    { facts: { arch: 'riscv64', machine: 'riscv64' } },
    /^system: k3s has no binaries for riscv64$/,
  ],
  [
    'no cpuset controller',
    { facts: { cgroup: { version: 2, controllers: ['cpu', 'memory'] } } },
    /^cgroup: the kernel has no cpuset controller \(cgroup v2\).*boot a kernel that has it/,
  ],
  [
    'no memory controller',
    { facts: { cgroup: { version: 1, controllers: ['cpu'] } } },
    /^cgroup: the kernel has no memory controller \(cgroup v1\).*boot with cgroup_enable=memory$/,
  ],
  [
    'cgroup v1 and a release that cannot start with it',
    {
      facts: { cgroup: { version: 1, controllers: ['cpu', 'memory'] } },
      vars: { k3s_version: 'v1.35.0+k3s1' },
    },
    /^cgroup: .*v1\.35\.0\+k3s1 does not start with it: boot with systemd\.unified_cgroup_hierarchy=1, or set kubelet-arg: \[fail-cgroupv1=false\]$/,
  ],
  [
    'a missing kernel module',
    { vars: { preflight_probe: { stdout_lines: ['disk 9000 /', 'missing vxlan'] } } },
    /^kernel: the module vxlan is missing: install/,
  ],
  [
    'a disabled cgroup controller',
    {
      facts: { cmdline: 'cgroup_disable=io,cpuset', cgroup: { version: 2, controllers: ['cpu', 'memory'] } },
    },
    /remove cpuset from cgroup_disable/,
  ],
  [
    'package repositories that lack containerd',
    { vars: { preflight_probe: { stdout_lines: ['unoffered containerd'] } } },
    /^runtime: .* set containerd_packages: \[containerd.io\] and container_runtime_repository: \{/,
  ],
])('rejects only the host with %s', (_, host, message) => {
  expect(problems({ a: host })).toEqual({ ...noProblems, a: [expect.stringMatching(message)] })
})

it('accepts a missing module if node_prep installs its package', () => {
  const rocky = {
    facts: { os: { family: 'redhat', id: 'rocky', version: '10.0', major: '10' } },
    vars: { preflight_probe: { stdout_lines: ['missing br_netfilter'] } },
  }
  expect(problems({ a: rocky })).toEqual(noProblems)
})

it('accepts swap, a Raspberry Pi without the memory controller, and an existing node with its own name', () => {
  const swapping = { facts: { memory: { total_mb: 4000, swap_mb: 512 } } }
  const pi = {
    facts: { raspberry_pi: 'Raspberry Pi 5', cgroup: { version: 2, controllers: ['cpu', 'cpuset'] } },
  }
  const node = {
    facts: { k3s: { role: 'agent', service: 'active', installed: null } },
    vars: { preflight_taken: ['b'] },
  }
  expect(problems({ s: swapping, a: pi, b: node })).toEqual(noProblems)
})

it('rejects both hosts if they share a name, a MAC address or a machine-id', () => {
  expect(problems({ a: { facts: { hostname: 'b' } } })).toEqual({
    s: [],
    a: ["hostname: 'b' is also the name of b: nodes need unique names"],
    b: ["hostname: 'b' is also the name of a: nodes need unique names"],
  })
  const clone = { facts: { machine_id: 'c0ffee', ...withMac('52:54:00:00:00:01') } }
  const expectedProblems = (other: string) => [
    expect.stringMatching(new RegExp(`^identity: ${other} has the same machine-id, as clones do`)),
    `identity: ${other} has the same MAC address, 52:54:00:00:00:01`,
  ]
  expect(problems({ s: clone, b: clone })).toEqual({
    s: expectedProblems('b'),
    a: [],
    b: expectedProblems('s'),
  })
})

const uuid = '4c4c4544-0042-3510-8054-b4c04f564433'

it('rejects a duplicate product_uuid on a new host, and only warns on an installed one', () => {
  const node = {
    firmware: { product_uuid: uuid },
    k3s: { role: 'agent', service: 'active', installed: null },
  }
  const hosts = { a: { facts: node }, b: { facts: { firmware: { product_uuid: uuid.toUpperCase() } } } }
  const expectedProblems = (other: string) => [
    expect.stringContaining(`identity: ${other} has the same product_uuid, ${uuid}`),
  ]
  expect(problems(hosts)).toEqual({ ...noProblems, b: expectedProblems('a') })
  expect(problems(hosts, {}, 'warnings')).toEqual({ ...noProblems, a: expectedProblems('b') })
  expect(problems(hosts, { preflight_skip: ['identity'] })).toEqual(noProblems)
})

it.each([
  ['systemd-nspawn', uuid],
  ['lxc', uuid],
  ['docker', uuid],
  ['none', '03000200-0400-0500-0006-000700080009'],
  ['none', '00000000-0000-0000-0000-000000000000'],
])('ignores the product_uuid of two hosts in %s with %s', (virtualization, product_uuid) => {
  const host = { facts: { virtualization, firmware: { product_uuid } } }
  expect(problems({ a: host, b: host })).toEqual(noProblems)
})

it('warns once if a zone holds the majority of etcd', () => {
  const zones = (a: object, b: object) =>
    problems(
      { s: { vars: { cluster_node_zone: 'x' } }, a: { vars: { ...a } }, b: { vars: { ...b } } },
      {},
      'warnings',
      { server: ['s', 'a', 'b'], agent: [] },
    )
  const warned = { ...noProblems, s: [expect.stringMatching(/^zone x has 2 of 3 etcd members/)] }
  expect(zones({ cluster_node_zone: 'x' }, { cluster_node_zone: 'y' })).toEqual(warned)
  expect(
    zones({ cluster_node_zone: 'z', cluster_node_labels: { 'topology.kubernetes.io/zone': 'x' } }, {}),
  ).toEqual(warned)
  expect(zones({ cluster_node_zone: 'y' }, { cluster_node_zone: 'z' })).toEqual(noProblems)
  expect(zones({}, {})).toEqual(noProblems)
  expect(problems({}, { cluster_node_zone: 'x' }, 'warnings')).toEqual(noProblems)
})

it.each([
  ['10.42.0.0/33', ['networks: cluster-cidr 10.42.0.0/33 is not a network']],
  ['10.42', ['networks: cluster-cidr 10.42 is not a network']],
  ['10.42.0.0/23', ['networks: cluster-cidr 10.42.0.0/23 has room for 2 nodes with a /24 each, not for 3']],
  ['10.43.128.0/17', [expect.stringContaining('10.43.128.0/17 and service-cidr 10.43.0.0/16 overlap')]],
  [
    '192.0.0.0/16',
    [expect.stringContaining('cluster-cidr 192.0.0.0/16 contains 192.0.2.1, an address of this host')],
  ],
  ['10.42.0.0/22', []],
  ['10.42.0.0/25', ['networks: cluster-cidr 10.42.0.0/25 has room for 0 nodes with a /24 each, not for 3']],
  ['fd00:42::/63', ['networks: cluster-cidr fd00:42::/63 has room for 2 nodes with a /64 each, not for 3']],
  ['fd00:42::/112', ['networks: cluster-cidr fd00:42::/112 has room for 0 nodes with a /64 each, not for 3']],
  ['fd00:42::/48', []],
  [
    'fd00::/40',
    [
      'networks: cluster-cidr fd00::/40 is too large for nodes with a /64 each: Kubernetes splits at most 16 bits of IPv6; ' +
        'use a /48, or node-cidr-mask-size-ipv6=56',
    ],
  ],
  ['10.42.0.0/16,fd00:42::/56', []],
  [
    '10.42.0.0/16,fd00:42::/63',
    ['networks: cluster-cidr fd00:42::/63 has room for 2 nodes with a /64 each, not for 3'],
  ],
])('for the pod network %s, reports %j', (cidr, expected) => {
  expect(problems({}, { server_config_yaml: networks(cidr) }).a).toEqual(expected)
})

it.each<[string, string | string[], string | undefined]>([
  ['10.42.0.0/23', 'node-cidr-mask-size=25', undefined],
  ['10.42.0.0/23', 'node-cidr-mask-size=26', undefined],
  [
    '10.42.0.0/24',
    'node-cidr-mask-size-ipv4=25',
    '10.42.0.0/24 has room for 2 nodes with a /25 each, not for 3',
  ],
  [
    '10.42.0.0/24',
    ['node-cidr-mask-size=28', '--node-cidr-mask-size=25'],
    'has room for 2 nodes with a /25 each',
  ],
  ['fd00:42::/112', 'node-cidr-mask-size-ipv6=120', undefined],
  [
    'fd00:42::/112',
    'node-cidr-mask-size=113',
    'fd00:42::/112 has room for 2 nodes with a /113 each, not for 3',
  ],
  ['10.42.0.0/16,fd00:42::/108', 'node-cidr-mask-size-ipv6=120', undefined],
  ['10.42.0.0/23,fd00:42::/56', 'node-cidr-mask-size-ipv4=25', undefined],
  [
    '10.42.0.0/16,fd00:42::/63',
    'node-cidr-mask-size-ipv4=25',
    'fd00:42::/63 has room for 2 nodes with a /64 each',
  ],
  ['10.42.0.0/16,fd00:42::/48', 'node-cidr-mask-size=64', 'is for one family, but cluster-cidr has two'],
])('computes the node capacity of %s with %s', (cidr, args, expected) => {
  const config = { ...networks(cidr), 'kube-controller-manager-arg': args }
  const found = problems({}, { server_config_yaml: config }).s
  expect(found).toEqual(expected === undefined ? [] : [expect.stringContaining(expected)])
})

/** Returns a pod network setting, with service networks of the same IP families. */
function networks(cidrs: string) {
  const services = cidrs.split(',').map((cidr) => (cidr.includes(':') ? 'fd43::/112' : '10.43.0.0/16'))
  return { 'cluster-cidr': cidrs, 'service-cidr': services.join(',') }
}

it('rejects names in k3s_files that are not plain file names', () => {
  const files = ['audit.yaml', '../k3s.yaml', '', '.hidden']
  expect(settingsProblems({ release: null, missing_at: null, files })).toEqual([
    expect.stringMatching(/^files: '\.\.\/k3s\.yaml' in k3s_files is not a file name/),
    expect.stringMatching(/^files: '' in k3s_files is not/),
    expect.stringMatching(/^files: '\.hidden' in k3s_files/),
  ])
})

it('skips the checks listed in preflight_skip', () => {
  const host = { facts: { hostname: 'localhost', init: 'runit' } }
  expect(problems({ a: host }, { preflight_skip: ['hostname'] }).a).toEqual([
    expect.stringMatching(/^system: the init is runit/),
  ])
})

it('accepts cgroup v1 if kubelet does', () => {
  const old = { facts: { cgroup: { version: 1, controllers: ['cpu', 'memory'] } } }
  expect(problems({ a: old }, { k3s_version: 'v1.34.2+k3s1' })).toEqual(noProblems)
  const allowed = { k3s_version: 'v1.35.0+k3s1', agent_config_yaml: 'kubelet-arg: [fail-cgroupv1=false]' }
  expect(problems({ a: old }, allowed)).toEqual(noProblems)
})

it('tests the load balancer from a new node only if a server is running', () => {
  const evaluateWith = (service: string, api_endpoint: string) => {
    const running = { ...facts, k3s: { role: 'server', service, installed: null } }
    const magic = { groups: { server: ['s'], agent: ['a'] }, ansible_play_hosts: ['s', 'a'] }
    const vars = { api_endpoint, preflight_targets: { ports: [], peers: [], kernel_module: null } }
    const hosts = {
      s: { vars, magic: { ...magic, facts: running } },
      a: { vars, magic: { ...magic, facts } },
    }
    return (onEach(['k3s_cluster', 'preflight'], hosts, 'preflight_probe_args').a as string[])[4]
  }
  expect(evaluateWith('active', '192.0.2.10')).toBe('192.0.2.10/6443')
  expect([evaluateWith('absent', '192.0.2.10'), evaluateWith('active', 's')]).toEqual(['', ''])
})

it("leaves out only the ports that tsplay's own table can close", () => {
  const ports = { server: true, etcd: true, agent: true }
  const own = { ...ports, api: 6443, listeners: [], pod_ports: [], kernel_module: null, vpn_networks: [] }
  const targets = (closed: string[]) => preflightTargets(own, [{ address: 'a', ports, closed }]).peers
  expect(targets([])).toEqual(['a/6443', 'a/2379', 'a/2380', 'a/10250'])
  expect(targets(['6443', '30000-32767'])).toEqual(['a/2379', 'a/2380', 'a/10250'])
  expect(targets(['6443', '2380-32767'])).toEqual(['a/2379'])
})

it.each([
  ['nginx', ['ports: k3s is starting and needs port 10250/tcp, but nginx uses it']],
  ['k3s-agent', []],
  ['', []],
])('warns of a port that "%s" holds while k3s is starting: %j', (program, expected) => {
  const a = {
    facts: { k3s: { role: 'agent', service: 'activating', installed: null } },
    vars: { preflight_probe: { stdout_lines: [`port 10250/tcp ${program}`] } },
  }
  expect([problems({ a }).a, problems({ a }, {}, 'warnings').a]).toEqual([[], expected])
})

it("refuses the variables of k3s's installer, except the one that tsplay reads", async () => {
  const installer_variables = [
    'INSTALL_K3S_VERSION',
    'INSTALL_K3S_SKIP_START',
    'INSTALL_K3S_SKIP_SELINUX_RPM',
    'HTTP_PROXY',
  ]
  const args = k3sSettingsCheckModule.args.parse({ release: null, installer_variables })
  expect((await k3sSettingsCheckModule.run(args, undefined as never)).fields).toEqual({
    problems: [
      expect.stringMatching(/_VERSION .*use k3s_version/),
      expect.stringMatching(/_SKIP_START .*delete it/),
    ],
    warnings: [],
  })
})

it.each([
  ['kubeadm', [expect.stringContaining('/etc/apparmor.d/local/curl')]],
  ['k3s', []],
])(
  'a curl that AppArmor confines is a problem only if it reads certificates: %s',
  (distribution, expected) => {
    const context = { distribution, starting: false, installed: false, disk_mb: 0, installsModules: false }
    expect(findingProblems(['confined curl'], context)).toEqual(expected)
  },
)

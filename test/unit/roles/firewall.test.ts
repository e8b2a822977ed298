import { describe, expect, it } from 'vitest'
import { kubeFirewallPlanModule } from '../../../roles/firewall/library/kube_firewall_plan.js'
import { type HostFixture, onEach } from './variables.js'

const comment = 'tsplay k3s'
const otherNode = { inside: '10.0.0.12', outside: '192.0.2.12' }

/** The existing rules of each firewall. They allow node b, one API client and the pod network. */
const existingRules = {
  ufw: {
    ufw: [
      { from: otherNode.outside, port: '2379:2380,6443,10250', proto: 'tcp', comment },
      { from: otherNode.inside, port: '2379:2380,6443,10250', proto: 'tcp', comment },
      { from: otherNode.inside, port: '8472', proto: 'udp', comment },
      { from: '203.0.113.7', port: '6443', proto: 'tcp', comment },
      { from: '198.51.100.9', port: '10250', proto: 'tcp', comment: 'of others' },
      { from: '10.42.0.0/16', port: 'any', proto: 'any', comment },
    ].map((rule) => ({ action: 'allow', direction: 'in', to: 'any', ...rule })),
  },
  firewalld: {
    firewalld: [
      'tsplay-k3s (active)',
      '  rich rules: ',
      ...[otherNode.outside, otherNode.inside].flatMap((from) =>
        ['2379-2380', '6443', '10250'].map(
          (port) => `\trule family="ipv4" source address="${from}" port port="${port}" protocol="tcp" accept`,
        ),
      ),
      '\trule family="ipv4" source address="203.0.113.7" port port="6443" protocol="tcp" accept',
      '\trule family="ipv4" source address="10.42.0.0/16" accept',
      'of-others (active)',
      '\trule family="ipv4" source address="198.51.100.9" port port="10250" protocol="tcp" accept',
    ].join('\n'),
  },
  nftables: {
    nftables: [
      { comment: `${comment} lo`, rule: 'iifname "lo" accept' },
      ...[
        ['2379-2380', `${otherNode.outside}, ${otherNode.inside}, 10.42.0.0/16`],
        ['6443', `${otherNode.outside}, ${otherNode.inside}, 203.0.113.7, 10.42.0.0/16`],
        ['10250', `${otherNode.outside}, ${otherNode.inside}, 10.42.0.0/16`],
      ].map(([port, from]) => ({
        comment: `${comment} ${port}`,
        rule: `ip saddr != { ${from} } tcp dport { ${port} } drop`,
      })),
    ],
  },
}

interface Plan {
  readonly table: readonly { readonly name: string; readonly ports: string[]; readonly from: string[] }[]
  readonly ufw: readonly string[]
}

/** Returns the firewall plan for host a. */
function planned(hosts: Readonly<Record<'a' | 'b', HostFixture>>, existing: object = {}): Plan {
  const cluster = onEach(['k3s_cluster', 'firewall'], hosts, 'firewall_cluster').a
  const args = kubeFirewallPlanModule.args.parse({ cluster, comment, ...existing })
  return (kubeFirewallPlanModule.run(args, {} as never) as { fields: unknown }).fields as Plan
}

/** Returns the sources that server a allows, by port, in a run that excludes server b. */
function allowedSources(existing: object, vars: Record<string, unknown> = {}): Record<string, string[]> {
  const run = { groups: { server: ['a', 'b', 'c'] }, ansible_play_hosts: ['a', 'c'] }
  const facts = (address: string) => ({ hostname: 'h', network: { default_ipv4: { address } } })
  const node = (host: string, inside: string, extraVars = {}) => ({
    vars: { ansible_host: host, ...extraVars },
    magic: { ...run, facts: facts(inside) },
  })
  const hosts = {
    a: node('192.0.2.11', '10.0.0.11', vars),
    b: { vars: { ansible_host: otherNode.outside }, magic: { ...run, facts: {} } },
    c: node('192.0.2.13', '10.0.0.13'),
  }
  return byPort(planned(hosts, existing))
}
const byPort = ({ table }: Plan) =>
  Object.fromEntries(table.map(({ ports, from }) => [ports[0]!, [...from].sort()]))
const addressesOfC = ['10.0.0.13', '192.0.2.13']
const nodes = [...addressesOfC, otherNode.outside].sort()
const all = [...nodes, otherNode.inside].sort()

describe.each(Object.entries(existingRules))('with %s, a node excluded from the run', (_, existing) => {
  it('stays allowed at the address that an earlier run found in its facts', () => {
    expect(allowedSources(existing)).toEqual({ '2379-2380/tcp': all, '6443/tcp': all, '10250/tcp': all })
  })

  it('loses an address that is listed in firewall_gone', () => {
    const afterRemoval = allowedSources(existing, { firewall_gone: [otherNode.inside] })
    expect(afterRemoval).toEqual({ '2379-2380/tcp': nodes, '6443/tcp': nodes, '10250/tcp': nodes })
  })

  it('is allowed only at its known addresses if it is listed in firewall_seen', () => {
    expect(allowedSources(existing, { firewall_seen: ['a', 'b', 'c'] })).toMatchObject({ '10250/tcp': nodes })
  })
})

describe('the addresses of a node', () => {
  const network = { default_ipv4: { address: '10.0.0.12' }, default_ipv6: { address: '2001:db8::12' } }
  const allowedAddresses = (vars: Record<string, unknown>, all: Record<string, unknown> = {}) => {
    const magic = { groups: { server: ['a', 'b'] }, ansible_play_hosts: ['a', 'b'] }
    const hosts = {
      a: { vars: all, magic: { ...magic, facts: { hostname: 'a' } } },
      b: {
        vars: { ansible_host: '192.0.2.12', ...all, ...vars },
        magic: { ...magic, facts: { hostname: 'b', network } },
      },
    }
    return byPort(planned(hosts))['10250/tcp']
  }
  const dual = { server_config_yaml: { 'cluster-cidr': '10.42.0.0/16,2001:db8:42::/56' } }

  it.each<[string, Record<string, unknown>, Record<string, unknown>, string[]]>([
    ['its inventory address and the address in its facts', {}, {}, ['10.0.0.12', '192.0.2.12']],
    [
      'both its IPv4 and IPv6 addresses in a dual-stack cluster',
      {},
      dual,
      ['10.0.0.12', '192.0.2.12', '2001:db8::12'],
    ],
    [
      'only those in cluster_node_ip, if it is set',
      { cluster_node_ip: '10.9.0.2,fd00::2' },
      {},
      ['10.9.0.2', 'fd00::2'],
    ],
    ['only those in node-ip, if it is set', { extra_server_args: '--node-ip 10.9.0.2' }, {}, ['10.9.0.2']],
    [
      'its node IP and its node-external-ip, if both are set',
      { cluster_node_ip: '10.9.0.2', server_config_yaml: { 'node-external-ip': '203.0.113.2' } },
      {},
      ['10.9.0.2', '203.0.113.2'],
    ],
  ])('are %s', (_, vars, all, expected) => {
    expect(allowedAddresses(vars, all)).toEqual(expected)
  })
})

describe('the firewall of a server', () => {
  const facts = { hostname: 'h', network: { default_ipv4: { address: null } } }
  const magic = { groups: { server: ['a', 'b'] }, ansible_play_hosts: ['a', 'b'], facts }
  const plan = (vars: Record<string, unknown>, existing = {}) =>
    planned(
      {
        a: { vars: { ansible_host: '192.0.2.11', ...vars }, magic },
        b: { vars: { ansible_host: '192.0.2.12', ...vars }, magic },
      },
      existing,
    )

  it.each([
    ['192.0.2.100', {}, ['192.0.2.100', '192.0.2.12']],
    ['192.0.2.12', {}, ['192.0.2.12']],
    [
      'k3s.example.com',
      {
        firewall_resolved: {
          stdout_lines: ['192.0.2.100 STREAM k3s.example.com', '192.0.2.100 DGRAM ', '2001:db8::9 RAW '],
        },
      },
      ['192.0.2.100', '192.0.2.12', '2001:db8::9'],
    ],
  ])('allows the load balancer that nodes join through: %s', (api_endpoint, vars, from) => {
    const open = byPort(plan({ api_endpoint, ...vars }))
    expect(open['6443/tcp']).toEqual(from)
    expect(open['10250/tcp']).toEqual(['192.0.2.12'])
  })

  it.each<[string, Record<string, unknown>, string[]]>([
    ['the server is still in the inventory', { k3s_servers: ['a'] }, []],
    [
      'the server is no longer in the inventory',
      { firewall_gone: ['192.0.2.13'], api_endpoint: '192.0.2.13' },
      ['192.0.2.12'],
    ],
    [
      'api_endpoint is a DNS name that resolves to the server',
      {
        k3s_servers: ['a'],
        api_endpoint: 'k3s.example.com',
        firewall_resolved: { stdout_lines: ['192.0.2.12 STREAM k3s.example.com'] },
      },
      [],
    ],
  ])('does not mistake a removed server for a load balancer: %s', (_, vars, from) => {
    expect(byPort(plan({ api_endpoint: '192.0.2.12', ...vars }))['6443/tcp']).toEqual(from)
  })

  it('opens the embedded registry port set by K3S_P2P_PORT', () => {
    const registry = { server_config_yaml: { 'embedded-registry': true } }
    expect(byPort(plan(registry))).toHaveProperty(['5001/tcp'])
    expect(byPort(plan({ ...registry, extra_service_envs: ['K3S_P2P_PORT=5005'] }))).toHaveProperty([
      '5005/tcp',
    ])
  })

  it.each([
    [
      'from k3s_files',
      '/etc/rancher/k3s/files/net.json',
      (text: string) => ({ k3s_files: { 'net.json': text } }),
    ],
    ['that already exists on the host', '/etc/net.json', (text: string) => ({ k3s_flannel_conf: { text } })],
  ])('opens the port set in a flannel-conf file %s', (_, path, given) => {
    const conf = JSON.stringify({ Backend: { Type: 'vxlan', Port: 4789 } })
    const { table } = plan({ extra_server_args: `--flannel-conf ${path}`, ...given(conf) })
    expect(table.find(({ name }) => name === 'nodes')?.ports).toEqual(['10250/tcp', '4789/udp'])
  })

  it('allows the Tailscale networks if vpn-auth is set', () => {
    const open = byPort(plan({ server_config_yaml: { 'vpn-auth-file': '/root/vpn' } }))
    expect(open['10250/tcp']).toEqual(['100.64.0.0/10', '192.0.2.12', 'fd7a:115c:a1e0::/48'])
  })

  it.each(['', 'laptop', '192.0.2.0/33'])('rejects %j in firewall_api_from', (from) => {
    expect(() => plan({ firewall_api_from: [from] })).toThrow('must be an address, a network')
  })

  it('keeps matching ufw rules, adds missing ones, and deletes only those of tsplay', () => {
    const rule = { action: 'allow', direction: 'in', to: 'any', comment }
    const ufw = [
      { ...rule, from: 'any', port: '22', proto: 'tcp' },
      { ...rule, from: '192.0.2.12', port: '2379:2380,6443,10250', proto: 'tcp' },
      { ...rule, from: '192.0.2.13', port: '8472', proto: 'udp' },
      { ...rule, from: '192.0.2.13', port: '443', proto: 'tcp', comment: '' },
    ]
    expect(plan({}, { ufw }).ufw).toEqual([
      'allow in proto udp from 192.0.2.12 to any port 8472',
      'allow in from 10.42.0.0/16 to any',
      'allow in from 10.43.0.0/16 to any',
      'delete allow in proto udp from 192.0.2.13 to any port 8472',
    ])
  })
})

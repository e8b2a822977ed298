import { describe, expect, it } from 'vitest'
import { rangesWithout, sshAccess, withoutSsh } from '../../../../roles/lib/host/firewall/ssh.js'
import { type UfwRule, ufwAdmits, ufwChanges } from '../../../../roles/lib/host/firewall/ufw.js'

const listening = ['listenaddress 0.0.0.0:22', 'listenaddress [::]:2222']

it.each([
  ['the port of the session', ['session 192.0.2.1 5 192.0.2.2 2222', ...listening], [2222], [22, 2222]],
  [
    'a port of socket activation',
    ['session 192.0.2.1 5 192.0.2.2 8022', ...listening],
    [8022],
    [22, 2222, 8022],
  ],
  ['all ports behind a tunnel', ['session ::1 5 ::1 2222', ...listening], [22, 2222], [22, 2222]],
  ['all ports without a session', listening, [22, 2222], [22, 2222]],
  ['the port of the inventory without sshd', ['session UNKNOWN 65535 UNKNOWN 65535'], [50], [50]],
])('a new firewall admits %s', (_, lines, needed, ports) => {
  expect(sshAccess(lines, 50)).toMatchObject({ needed, ports })
})

it('reads mapped and scoped addresses as a firewall sees them', () => {
  expect(sshAccess(['session ::ffff:192.0.2.1 5 fe80::1%eth0 22'], 22).session).toEqual({
    client: '192.0.2.1',
    server: 'fe80::1',
  })
})

it('leaves the ports of SSH out of TCP ranges', () => {
  expect(rangesWithout('1-65535', [2222, 22, 24, 65535])).toEqual(['1-21', '23', '25-2221', '2223-65534'])
  const ports = ['30000-32767/tcp', '30000-32767/udp', '30022/tcp']
  expect(ports.flatMap((port) => withoutSsh(port, [30022]))).toEqual([
    ...['30000-30021/tcp', '30023-32767/tcp'],
    ...ports.slice(1),
  ])
})

describe('ufw', () => {
  const comment = 'tsplay k3s'
  const rule = (given: Partial<UfwRule>): UfwRule => ({
    ...{ action: 'allow', direction: 'in', from: 'any', to: 'any', port: '2222', proto: 'tcp', comment: '' },
    ...given,
  })

  it.each<[Partial<UfwRule>[], boolean]>([
    [[{}], true],
    [[{ action: 'limit', port: '80,2000:3000' }], true],
    [[{ from: '192.0.2.0/24', port: 'any', proto: 'any' }], true],
    [[{ from: '192.0.2.1' }], true],
    [[{ from: '192.0.2.9' }], false],
    [[{ port: '22' }], false],
    [[{ proto: 'udp' }], false],
    [[{ v6: true }], false],
    [[{ route: true }], false],
    [[{ direction: 'out' }], false],
    [[{ interface: 'wg0' }], false],
    [[{ action: 'deny', from: '192.0.2.0/24' }, {}], false],
  ])('with the rules %j admits a session at port 2222: %s', (rules, expected) => {
    expect(ufwAdmits(rules.map(rule), 2222, { client: '192.0.2.1', server: '192.0.2.2' })).toBe(expected)
  })

  const options = { comment, sshPort: 22, sshPorts: [2222], version: '' }

  it('keeps the SSH rules of earlier releases, for the port of the inventory and for that of sshd', () => {
    const rules = ['22', '2222', '6443'].map((port) => rule({ port, comment }))
    expect(ufwChanges([], [], rules, options)).toEqual([
      'delete allow in proto tcp from any to any port 6443',
    ])
  })

  it('replaces the rule for pods only if SSH is restricted', () => {
    const pods = rule({ from: '10.42.0.0/16', port: 'any', proto: 'any', comment })
    expect(ufwChanges([], [pods.from], [rule({}), pods], options)).toEqual([])
    expect(ufwChanges([], [pods.from], [rule({ from: '192.0.2.1' }), pods], options)).toEqual([
      'allow in proto tcp from 10.42.0.0/16 to any port 1:2221,2223:65535',
      'allow in proto udp from 10.42.0.0/16 to any',
      'delete allow in from 10.42.0.0/16 to any',
    ])
  })

  it.each([
    ['ufw 0.36.2\nCopyright 2008-2023', 'allow in proto vrrp from 192.0.2.3 to any'],
    ['ufw 0.36.1', 'allow in from 192.0.2.3 to any'],
  ])('allows VRRP with %j', (version, change) => {
    const line = { name: 'vrrp', ports: ['vrrp'], from: ['192.0.2.3'], exclusive: false }
    expect(ufwChanges([line], [], [], { ...options, version })).toEqual([change])
  })
})

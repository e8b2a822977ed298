import { expect, test } from 'vitest'
import { iptables } from '../../../../runner/modules/firewall/iptables.js'
import { ruleWords } from '../../../../runner/modules/firewall/iptables-rule.js'

const rule = (args: object, version: 4 | 6 = 4) =>
  ruleWords(iptables.args.parse({ chain: 'INPUT', ...args }), version).join(' ')

test.each([
  [{}, ''],
  [{ source: '!10.0.0.0/8', jump: 'DROP' }, '! -s 10.0.0.0/8 -j DROP'],
  [
    { protocol: 'tcp', destination_ports: '80,443', jump: 'ACCEPT' },
    '-p tcp -m multiport --dports 80,443 -j ACCEPT',
  ],
  [{ match: 'state', ctstate: 'NEW', jump: 'ACCEPT' }, '-m state --state NEW -j ACCEPT'],
  [{ match: ['conntrack'], ctstate: ['NEW'] }, '-m conntrack --ctstate NEW'],
  [
    { limit: '3/minute', limit_burst: 5, log_prefix: 'a b: ' },
    '-m limit --limit 3/minute --limit-burst 5 -j LOG --log-prefix a b: ',
  ],
  [
    { protocol: 'tcp', syn: 'negate', reject_with: 'tcp-reset' },
    '-p tcp ! --syn -j REJECT --reject-with tcp-reset',
  ],
  [{ tcp_flags: { flags: 'ALL', flags_set: 'ACK,RST' } }, '--tcp-flags ALL ACK,RST'],
  [{ match_set: 'admins', match_set_flags: 'src' }, '-m set --match-set admins src'],
  [{ set_dscp_mark: '8' }, '-j DSCP --set-dscp 8'],
])('renders %j as %s', (args, words) => expect(rule(args)).toBe(words))

test('uses a different ICMP type option for IPv4 and IPv6', () => {
  expect(rule({ protocol: 'icmp', icmp_type: 8 })).toBe('-p icmp --icmp-type 8')
  expect(rule({ protocol: 'icmpv6', icmp_type: 128 }, 6)).toBe('-p icmpv6 --icmpv6-type 128')
})

test.each([
  {},
  { flush: true, policy: 'DROP' },
  { chain: 'a', jump: 'DROP', log_prefix: 'a' },
  { chain: '-x' },
])('rejects %j', (args) => expect(iptables.args.safeParse(args).success).toBe(false))

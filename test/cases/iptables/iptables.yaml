- name: adds an IPv4 rule with a comment
  needs: systemd
  watch: iptables-save | sed '/^#/d; s/\[[0-9:]*\]//'; ip6tables-save | sed '/^#/d; s/\[[0-9:]*\]//'
  cleanup: iptables -F INPUT; ip6tables -F INPUT
  args: { chain: INPUT, protocol: tcp, destination_port: 6443, source: "!10.9.0.0/16", ctstate: [NEW, ESTABLISHED], comment: "it's $(id)", jump: ACCEPT, ip_version: ipv4 }
  expect: {}
  verify: iptables -S INPUT | grep -q '! -s 10.9.0.0/16 .*dport 6443 .*ctstate NEW,ESTABLISHED .*it.*s $(id).* -j ACCEPT' && ! ip6tables -S INPUT | grep -q 6443
- name: removes a rule for both IP versions
  needs: systemd
  setup: iptables -A INPUT -p udp --dport 9 -j DROP; ip6tables -A INPUT -p udp --dport 9 -j DROP
  watch: iptables-save | sed '/^#/d; s/\[[0-9:]*\]//'
  cleanup: iptables -F INPUT; ip6tables -F INPUT
  args: { chain: INPUT, protocol: udp, destination_port: 9, jump: DROP, state: absent, ip_version: both }
  expect: { change: ["iptables -t filter -D INPUT -p udp --destination-port 9 -j DROP", "ip6tables -t filter -D INPUT -p udp --destination-port 9 -j DROP"] }
  verify: "! iptables -S INPUT | grep -q DROP && ! ip6tables -S INPUT | grep -q DROP"
- name: inserts a jump to a custom chain at the top
  needs: systemd
  setup: iptables -N own; iptables -A INPUT -p udp --dport 9 -j DROP
  cleanup: iptables -F INPUT; iptables -X own
  args: { chain: INPUT, in_interface: lo, jump: own, action: insert }
  expect: {}
  verify: test "$(iptables -S INPUT | sed -n 2p)" = '-A INPUT -i lo -j own'
- name: sets a policy
  needs: systemd
  cleanup: iptables -P FORWARD ACCEPT
  args: { chain: FORWARD, policy: DROP }
  expect: { change: [iptables -t filter -P FORWARD DROP] }
  verify: iptables -S FORWARD | grep -qx -e '-P FORWARD DROP'
- name: creates a chain
  needs: systemd
  cleanup: iptables -X own
  args: { chain: own, chain_management: true }
  expect: { change: [iptables -t filter -N own] }
  verify: iptables -S own
- name: flushes a chain
  needs: systemd
  setup: iptables -A OUTPUT -p udp --dport 9 -j DROP
  args: { chain: OUTPUT, flush: true }
  expect: { change: [iptables -t filter -F OUTPUT] }
  verify: test "$(iptables -S OUTPUT | wc -l)" = 1
- name: reports an error from iptables
  needs: systemd
  args: { chain: INPUT, destination_port: 9, jump: DROP }
  expect: { error: "unknown option" }
- name: adds an ICMPv6 rule with counters to a new chain
  needs: systemd
  args: { chain: case-6, chain_management: true, ip_version: ipv6, protocol: ipv6-icmp, icmp_type: echo-request, set_counters: 1 2, jump: ACCEPT }
  expect: { requires: [] }
  verify: ip6tables -S case-6 | grep -q 'icmpv6-type 128'
  cleanup: ip6tables -F case-6; ip6tables -X case-6

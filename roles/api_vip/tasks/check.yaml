- name: Check that the server can use api_vip
  assert: { code: wrong-setting, that: api_vip_problem === null, fail_msg: "<%= api_vip_problem ?? '' %>", setting: api_vip, quiet: true }

# All servers must list each other as peers: a server that receives no VRRP advertisements would also claim the address.
- name: Check that the run includes all servers
  kube_refuse: { problems: "<%= kubeAllServersProblems('a new server of api_vip', api_vip_servers, ansible_play_hosts_all) %>" }
  when: "!facts.api_vip"

- name: Check that api_vip is not already in use
  command: { argv: [sh, -c, 'command -v ping >/dev/null && ping -c 1 -W 1 "$0"', <%= api_vip %>], expand_argument_vars: false }
  check_mode: false
  changed_when: false
  failed_when: false
  when: api_vip_servers.every(host => hostvars[host].kube_own_facts?.api_vip === false)
  register: api_vip_ping

- name: Refuse an address that is in use
  fail:
    code: address-in-use
    msg: api_vip <%= api_vip %> already responds, so another machine or program uses it
    setting: api_vip
    remedies:
      - Choose a free address
  when: api_vip_ping.rc === 0

- include_tasks: configure.yaml
  when: manage_firewall && firewall_kinds.length > 0

- include_tasks: web.yaml
  when: firewall_restricts_web

- include_tasks: remove-web.yaml
  when: manage_firewall && facts.firewall.nftables !== 'absent' && !firewall_restricts_web

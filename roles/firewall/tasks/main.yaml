- name: Open the ports between the nodes
  include_tasks: configure.yaml
  when: manage_firewall && firewall_kinds.length > 0

- name: Restrict who reaches the ingress
  include_tasks: web.yaml
  when: firewall_restricts_web

- name: Remove a former restriction of the ingress
  include_tasks: remove-web.yaml
  when: manage_firewall && facts.firewall.nftables !== 'absent' && !firewall_restricts_web

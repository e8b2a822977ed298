- name: Open the ports between the nodes
  include_tasks: configure.yaml
  when: manage_firewall && firewall_kinds.length > 0

- name: Enforce the lists of sources
  include_tasks: restrict.yaml
  when: firewall_restricts && (firewall_may_restrict || facts.firewall.nftables !== 'absent')

- name: Admit the nodes to the tables that this run does not plan
  include_tasks: admit.yaml
  when: firewall_is_node && (firewall_keeps_table || firewall_joins_outside)

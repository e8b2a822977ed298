- name: Open the ports between the nodes
  include_tasks: configure.yaml
  when: manage_firewall && firewall_kinds.length > 0

- name: Enforce the lists of sources
  include_tasks: restrict.yaml
  when: firewall_restricts && (firewall_may_restrict || facts.firewall.nftables !== 'absent')

- name: Let a table from before manage_firewall was turned off admit all nodes
  include_tasks: admit-here.yaml
  when: firewall_is_node && !manage_firewall && kubeHasTable(facts.firewall)

- name: Let the nodes outside the run admit the joining ones
  include_tasks: admit.yaml
  when: [firewall_is_node, kube_installed.role === null, firewall_outside.length > 0]

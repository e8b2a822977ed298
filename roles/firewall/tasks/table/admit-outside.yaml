# With --limit, the tables of the other nodes would block a joining one. They get its addresses, and no other change.
- name: Read the tables of the nodes outside the run
  inspect: { script: '[ ! -e "$1" ] || cat "$1"', argv: [<%= firewall_table_file %>] }
  delegate_to: <%= item %>
  loop: <%= firewall_outside %>
  run_once: true
  ignore_unreachable: true
  register: firewall_outside_tables

- name: Admit the joining nodes
  copy: { content: <%= item.table %>, dest: <%= firewall_table_file %>, mode: '0644', validate: /usr/sbin/nft -f %s }
  delegate_to: <%= item.host %>
  loop: <%= kubeAdmittingTables(firewall_outside_tables.results, firewall_node_sources.addresses) %>
  loop_control: { label: <%= item.host %> }
  run_once: true

- import_tasks: saved.yaml

- name: Admit the nodes
  copy: { content: <%= item.table %>, dest: <%= firewall_table_file %>, mode: '0644', validate: /usr/sbin/nft -f %s }
  loop: <%= kubeAdmittingTables([firewall_table_now], firewall_node_sources.addresses) %>
  loop_control: { label: <%= firewall_table_file %> }

- name: Let a table from before manage_firewall was turned off admit all nodes
  include_tasks: table/admit-here.yaml
  when: firewall_keeps_table

- name: Let the nodes outside the run admit the joining ones
  include_tasks: table/admit-outside.yaml
  when: firewall_joins_outside

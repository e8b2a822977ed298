- include_tasks: first-ca.yaml
  when: inventory_hostname === k3s_ca_first_server

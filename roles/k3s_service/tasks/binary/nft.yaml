- name: Unpack k3s
  command: { argv: [<%= k3s_release_path %>, kubectl, version, --client] }
  environment: { K3S_DATA_DIR: <%= k3s_data_dir %> }
  changed_when: false

- include_role: { name: firewall, tasks_from: with-bundled-nft }

- include_role: { name: k3s_cluster, tasks_from: release }
  when: k3s_version === null && k3s_release_undecided

- import_tasks: binary/place.yaml

# With SELinux, only the service may unpack k3s.
- name: Close the overlay with the nft of k3s
  when: vars.firewall_awaits_nft === true && !k3s_has_selinux && !ansible_check_mode
  block:
    - name: Unpack k3s
      command: { argv: [<%= k3s_release_path %>, kubectl, version, --client] }
      environment: { K3S_DATA_DIR: <%= k3s_data_dir %> }
      changed_when: false

    - include_role: { name: firewall, tasks_from: with-bundled-nft }

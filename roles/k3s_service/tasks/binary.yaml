- include_role: { name: k3s_cluster, tasks_from: release }
  when: k3s_version === null && k3s_release_undecided

- import_tasks: binary/place.yaml

# With SELinux, only the service may unpack k3s.
- name: Close the overlay with the nft of k3s
  include_tasks: binary/nft.yaml
  when: vars.firewall_awaits_nft === true && !k3s_has_selinux && !ansible_check_mode

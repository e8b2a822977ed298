# Reads what kubeLostClaims needs.
- name: Read the volumes of Pending pods
  kube_volumes: { backups: <%= kube_backups_dir %>, kubectl: "<%= hostvars[kube_volumes_host].kube_kubectl %>", timeout: <%= 10 * cluster_timeout_factor %> }
  delegate_to: <%= kube_volumes_host %>
  run_once: true
  failed_when: false
  register: kube_awaited_volumes

- name: Look for their directories
  inspect:
    script: 'for path; do [ -d "$path" ] || printf "%s\n" "$path"; done'
    argv: <%= kube_awaited_directories %>
  vars: { kube_awaited_directories: "<%= kubeAwaitedDirectories(kube_node_name, kube_awaited_claims, kube_awaited_volumes) %>" }
  when: kube_awaited_directories.length > 0
  register: kube_missing_directories

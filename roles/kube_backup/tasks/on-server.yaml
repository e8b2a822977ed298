# Sets kube_server_backups on a host that is about to be wiped. The rule is in lib/backup/wipe.ts.
- name: List the backups on the server
  kube_server_backups: <%= kubeBackupSource(kube_distribution, inventory_hostname, kube_found_installation, vars.kubeadm_backup_host_dir) %>
  vars: { kube_found_installation: "<%= vars.kube_installation ?? { k3s: kube_own_facts?.k3s } %>" }
  timeout: <%= 60 * cluster_timeout_factor %>
  when: kubeMayHaveBackups(kube_is_server, kube_found_installation)
  register: kube_server_backups

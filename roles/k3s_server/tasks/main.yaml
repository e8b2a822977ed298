# Creates the cluster, joins a server, or updates one. k3s joins by itself when it starts with `token` and `server` in its config.yaml.
# vars/main.yaml builds that file as k3s_config.

# A play without the survey does not know that the other servers have a cluster, so its empty first server would not join.
- name: Check that the server would not create a second cluster
  assert:
    code: second-cluster
    that: "k3s_joins || k3s_external_database || facts.k3s.role === 'server' || kube_running_servers.length === 0"
    fail_msg: >-
      <%= inventory_hostname %> is new and the first server of the inventory, so it would create a second cluster next to
      <%= kube_running_servers.join(', ') %>: list an existing server first

- name: Install the k3s binary, unless an earlier play has
  include_role: { name: k3s_service, tasks_from: binary }
  vars: { k3s_starts_next: true }
  when: vars.k3s_at_hand === undefined

- name: Read the cluster's token from a running server
  include_tasks: token.yaml
  when: k3s_joins && !k3s_has_server_token

- name: Copy the manifests that k3s applies
  include_tasks: manifests.yaml
  when: inventory_hostname === k3s_manifest_host && extra_manifests.length > 0

- name: Give a new cluster your own CAs
  include_role: { name: kube_cluster, tasks_from: ca }
  when: k3s_installs_custom_cas

- name: Write config.yaml, start k3s, and wait until the node is Ready
  import_role: { name: k3s_service }

# If the external database already contains a cluster, that cluster's CAs replace the custom ones.
- name: Check that the cluster uses your own CAs
  include_role: { name: kube_cluster, tasks_from: ca/compare }
  when: k3s_installs_custom_cas && k3s_external_database

- name: Update the kubeconfigs
  import_tasks: kubeconfigs.yaml
  when: vars.k3s_start_only !== true

- name: Schedule the backups
  include_role: { name: k3s_backup, tasks_from: sqlite }
  when:
    - vars.k3s_start_only !== true
    - (!k3s_has_etcd && !k3s_external_database) || facts.k3s.backup_timer === true

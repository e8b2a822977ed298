# An empty first server with cluster-init creates a new cluster, even if the other servers already form one.
- name: Check that the server would not create a second cluster
  assert:
    that: "!k3s_is_first_server || facts.k3s.role === 'server' || kube_running_servers.length === 0"
    fail_msg: >-
      <%= inventory_hostname %> is new and the first server of the inventory, so it would create a second cluster next to
      <%= kube_running_servers.join(', ') %>: list an existing server first

- include_role: { name: k3s_binary }
  when: vars.k3s_at_hand === undefined

- include_tasks: token.yaml
  when: k3s_joins && vars.k3s_tokens?.results?.[0]?.text === undefined

- include_tasks: manifests.yaml
  when: inventory_hostname === k3s_manifest_host && extra_manifests.length > 0

- include_role: { name: kube_ca }
  when: k3s_installs_custom_cas

- import_role: { name: k3s_service }

# If the external database already contains a cluster, that cluster's CAs replace the custom ones.
- include_role: { name: kube_ca, tasks_from: compare }
  when: k3s_installs_custom_cas && k3s_external_database

- import_tasks: kubeconfigs.yaml
  when: vars.k3s_start_only !== true

- include_tasks: backups.yaml
  when: (vars.cluster_backup_interval ?? null) !== null || facts.k3s.backup_timer === true

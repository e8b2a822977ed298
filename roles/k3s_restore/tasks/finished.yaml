- name: Check the nodes that started before the API
  when: k3s_starts_before_api && k3s_is_node
  block:
    - import_tasks: ready.yaml

    - import_tasks: password.yaml

- name: List the nodes of the restored cluster
  kube_list: { resource: nodes, fields: [metadata.labels, metadata.annotations, status.addresses], required: true, kubectl: <%= k3s_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= k3s_restore_api_host %>
  run_once: true
  when: "!ansible_check_mode"
  register: k3s_nodes_after

# The snapshot may have been taken during an upgrade or reboot, while a node was cordoned.
- name: Uncordon nodes that tsplay had cordoned
  kube_cordon: { nodes: <%= k3s_restored_nodes.cordoned %>, reason: null, kubectl: <%= k3s_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= k3s_restore_api_host %>
  run_once: true
  when: k3s_restored_nodes.cordoned.length > 0

- name: Revoke the join tokens of nodes that no longer exist
  kube_delete: { resource: secrets, namespace: kube-system, label_selector: <%= k3sJoinTokenSelector(item) %>, kubectl: <%= k3s_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= k3s_restore_api_host %>
  run_once: true
  loop: <%= k3s_stale_nodes %>
  when: k3s_deletes_stale

- name: Delete nodes that no longer exist
  k8s_node: { name: <%= item %>, state: absent, kubectl: <%= k3s_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= k3s_restore_api_host %>
  run_once: true
  loop: <%= k3s_stale_nodes %>
  when: k3s_deletes_stale

- include_role: { name: kube_node, tasks_from: delete-pods }
  vars: { kube_pods_host: <%= k3s_restore_api_host %>, kube_deleted_nodes: <%= k3s_stale_nodes %> }
  when: k3s_deletes_stale

- name: Delete the old data
  shell: |
    cd <%= quote(k3s_data_dir) %>/server || exit
    rm -rf -- *.<%= quote(k3s_restore_suffix) %>
    # k3s copies the old data and certificates when it resets etcd. Earlier copies may be the user's.
    for copy in db/etcd-old-[0-9]* tls-[0-9]*; do
      if [ "${copy##*-}" -ge <%= Number(k3s_restore_started_at) %> ]; then rm -rf -- "$copy"; fi
    done 2>/dev/null
    exit 0
  when: "!ansible_check_mode"

- name: Remove the state files of an interrupted token change
  file: { path: '<%= k3s_server_data_dir %>/server/<%= item %>', state: absent }
  loop: [.tsplay-token-next, .tsplay-token-before]

# The restored server comes first. With only its record left, a repeated restore would stop the members that it needs.
- name: Remove the restore state files
  file: { path: <%= item %>, state: absent }
  loop: &state_files <%= [k3s_restore_upload_dir, k3s_kept_token, k3s_restore_progress_file] %>
  when: k3s_is_restore_server

- name: Remove the restore state files of the other servers
  file: { path: <%= item %>, state: absent }
  loop: *state_files
  when: "!k3s_is_restore_server"

- name: Show the next steps
  debug:
    msg: <%= k3s_restore_report %>
  run_once: true
  when: "!ansible_check_mode"

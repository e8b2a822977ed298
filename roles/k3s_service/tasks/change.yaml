# Checked only for new nodes: a node that has joined before can start without the endpoint.
- name: Check that the join endpoint is reachable
  wait_for:
    host: <%= k3s_joined_at[0] %>
    port: <%= k3s_joined_at[1] %>
    timeout: <%= k3s_endpoint_timeout %>
    msg: >-
      nothing responds at <%= k3s_joined_at.join(':') %>, where <%= inventory_hostname %> joins the cluster, so its k3s was not started.
      If this is api_endpoint (<%= api_endpoint %>), start the load balancer or the virtual address first, or remove api_endpoint:
      nodes then join through a server. If this is a server, check that k3s runs there and that no firewall blocks the port
  when: k3s_joined_at !== null && k3s_is_first_start && !ansible_check_mode

- name: Remove the former nodes of reinstalled hosts
  include_tasks: replace.yaml
  when: k3s_replaced_nodes.length > 0 && !ansible_check_mode

# kube_rolling runs apply.yaml of this role.
- name: Apply the change as a rolling step, and wait until the node is Ready
  import_role: { name: kube_rolling }
  vars:
    kube_change: <%= k3s_due.change %>
    kube_apply: { role: k3s_service, tasks: apply }
    kube_undo: { role: k3s_service, tasks: failed }
    kube_checkpoint: "<%= facts.k3s.role === null || k3s_found.rejoins ? null : k3sCheckpoint(k3s_layout, facts.k3s, k3s_loaded_lines, k3s_due.change) %>"
    kube_since: "<%= k3s_due.start === null || (vars.k3s_started_early && facts.k3s.role === null) ? null : vars.k3s_started.began ?? null %>"
    # start-early.yaml has waited for those of the first server.
    kube_controllers: "<%= vars.k3s_started_early === true && k3s_is_first_server ? [] : k3s_controllers %>"
    # The node has files for a rollback or controllers that may crash, and was started.
    k3s_watches: <%= (kube_saves || k3s_controllers.length > 0) && kube_since !== null && kube_turn.wait !== null %>
    kube_seen_ready: "<%= k3s_watches ? vars.k3s_watched?.msg === undefined : vars.k3s_start_is_open === true %>"

- name: Delete the external addresses of flannel, now that the API is back
  when: k3s_due.formerAddresses === 'all' && kube_api_host === null && !ansible_check_mode
  block:
    - include_role: { name: kube_cluster, tasks_from: survey/api }

    - include_tasks: flannel-addresses.yaml

- import_tasks: new-node.yaml

- name: Delete releases older than the previous one
  when: k3s_changes_release
  block:
    - name: Find older releases
      find: { paths: <%= k3s_bin_dir %>, patterns: ['^k3s-v\d+\.\d+\.\d+(-rc\d+)?[+-]k3s\d+$'], use_regex: true }
      register: k3s_old_releases

    - name: Delete older releases
      file: { path: <%= item %>, state: absent }
      loop: >-
        <%= k3s_old_releases.files.map(file => file.path).filter(path => ![k3s_release_path, k3s_binary_path + '-' + k3s_from_release].includes(path)) %>

- name: Install k3s-killall.sh and the uninstall script
  import_tasks: scripts.yaml
  when: "!k3s_keeps_files"

# Do this before recording Ready, so that the next run repeats both steps if this one is interrupted in between.
- name: Record that the upgrade is finished
  file: { path: <%= k3s_left_file %>, state: absent }
  changed_when: false
  when: k3s_previous_release !== null || vars.k3s_left?.changed === true

- name: Record the release of the binary
  script: record-release.sh <%= quote(k3s_binary_path) %> <%= quote(k3s_config_dir) %>/.tsplay-release
  changed_when: false
  when: "!ansible_check_mode"

- name: Record that the node was Ready
  copy: { content: "<%= k3s_state.digest + '\\nready\\n' %>", dest: <%= k3s_loaded_file %>, mode: '0600' }
  diff: false
  changed_when: false

- name: Wait until the node is Ready
  k8s_wait:
    api: "<%= k3s_kubectl_host === inventory_hostname ? true : omit %>"
    node: "<%= k3s_is_node ? k3s_node_name : omit %>"
    ready: "<%= k3s_is_node ? true : omit %>"
    without_network: <%= k3s_is_node && k3s_awaits_network %>
    since: "<%= k3s_is_node && !ansible_check_mode && !vars.k3s_started_early ? vars.k3s_started?.began ?? omit : omit %>"
    voter: "<%= k3s_is_node && k3s_is_voter && !vars.k3s_start_only ? true : omit %>"
    version: "<%= k3s_is_node ? k3s_release ?? omit : omit %>"
    kubectl: <%= k3s_kubectl %>
    timeout: <%= k3s_ready_timeout %>
    sleep: 0.5
  delegate_to: <%= k3s_kubectl_host %>
  when: k3s_can_query_api

- name: Record the start
  when: vars.k3s_start_only !== true
  block:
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

- name: Wait until the node is Ready
  k8s_wait:
    api: "<%= k3s_kubectl_host === inventory_hostname ? true : omit %>"
    node: "<%= k3s_is_node ? k3s_node_name : omit %>"
    ready: "<%= k3s_is_node ? true : omit %>"
    without_network: <%= k3s_is_node && k3s_awaits_network %>
    since: "<%= k3s_is_node && !ansible_check_mode && !vars.k3s_started_early ? vars.k3s_started?.began ?? omit : omit %>"
    voter: "<%= k3s_is_node && k3s_is_voter ? true : omit %>"
    version: "<%= k3s_is_node ? k3s_release ?? omit : omit %>"
    kubectl: <%= k3s_kubectl %>
    timeout: <%= k3s_ready_timeout %>
    sleep: 0.5
  delegate_to: <%= k3s_kubectl_host %>
  when: k3s_can_ask

# Before it counts as Ready: what is cut off between the two is done again, and leaves no way back that is long gone.
- name: Record that the upgrade is finished
  file: { path: <%= k3s_left_file %>, state: absent }
  changed_when: false
  when: k3s_left_release !== null || vars.k3s_left?.changed === true

- name: Record that the node was Ready
  copy: { content: "<%= k3s_loaded.stdout_lines[0] + '\\nready\\n' %>", dest: <%= k3s_loaded_file %>, mode: '0600' }
  diff: false
  changed_when: false

- import_tasks: switches.yaml

# With --limit, part of the cluster may remain. A server that is wiped without being removed stays in etcd as a failed member.
- name: Read the nodes from the remaining servers
  command:
    argv:
      - <%= k3s_bin_dir %>/k3s
      - kubectl
      - get
      - nodes
      - --request-timeout=<%= 15 * cluster_timeout_factor %>s
      - -o
      - 'jsonpath={range .items[*]}{.metadata.name}{" "}{range .status.addresses[*]}{.address}{" "}{end}{"\n"}{end}'
  delegate_to: <%= item %>
  loop: <%= k3s_reset_remaining_servers %>
  run_once: true
  timeout: <%= 30 * cluster_timeout_factor %>
  check_mode: false
  changed_when: false
  failed_when: false
  ignore_unreachable: true
  register: k3s_reset_node_queries

- name: Refuse to wipe hosts that are still cluster members
  assert:
    that: k3s_reset_members.length === 0 || k3s_reset_force
    fail_msg: >-
      <%= k3s_reset_members.join(', ') %>: still a node of the remaining cluster. To remove a node from
      the cluster and reset its host, run remove-node.yaml -e node=NAME. -e force=true only resets the host: the cluster keeps the node and its etcd member. Nothing was changed
  run_once: true

- name: Refuse to wipe hosts if no remaining server answers
  vars: { k3s_reset_wipes_server: <%= ansible_play_hosts_all.some(host => k3s_servers.includes(host)) %> }
  assert:
    that: k3s_reset_remaining_servers.length === 0 || k3s_reset_responses.length > 0 || !k3s_reset_wipes_server || k3s_reset_force
    fail_msg: >-
      none of <%= k3s_reset_remaining_servers.join(', ') %> answers, so it is unknown whether their cluster needs
      <%= ansible_play_hosts_all.join(', ') %>. To reset them anyway, add -e force=true. Nothing was changed
  run_once: true

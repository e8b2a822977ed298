# Without K3S_DATA_DIR, k3s would unpack its binaries into the default data directory.
- name: Read the nodes of the cluster
  inspect:
    script: K3S_DATA_DIR=$2 exec "$1" kubectl get nodes -o json --request-timeout=<%= 30 * cluster_timeout_factor %>s
    argv: [<%= k3s_binary_path %>, <%= k3s_data_dir %>]
  failed_when: false
  register: k3s_node_list_result

- name: Check that the server answers
  assert:
    code: api
    that: k3s_node_list_result.rc === 0
    fail_msg: "the API server is unreachable on <%= inventory_hostname %>: <%= k3s_node_list_result.stderr_lines.at(-1) ?? '' %>"
    remedies:
      - Start it, or name another server
    quiet: true

- name: Add the other nodes to this run
  add_host: { name: <%= item.host %>, groups: k3s_found_nodes, ansible_host: <%= item.address %> }
  loop: <%= k3s_listed_nodes.filter(node => node.host !== inventory_hostname) %>
  loop_control: { label: <%= item.name %> }

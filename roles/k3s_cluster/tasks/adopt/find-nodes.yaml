# Without K3S_DATA_DIR, k3s would unpack its binaries into the default data directory.
- name: Read the nodes of the cluster
  kube_list: { resource: nodes, required: false, kubectl: <%= k3s_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
  environment: { K3S_DATA_DIR: <%= k3s_data_dir %> }
  register: k3s_node_list_result

- name: Check that the server answers
  assert:
    code: api
    that: k3s_node_list_result.error === undefined
    fail_msg: "the API server is unreachable on <%= inventory_hostname %>: <%= k3s_node_list_result.error ?? '' %>"
    remedies:
      - Start it, or name another server
    quiet: true

- name: Add the other nodes to this run
  add_host: { name: <%= item.host %>, groups: k3s_found_nodes, ansible_host: <%= item.address %> }
  loop: <%= k3s_listed_nodes.filter(node => node.host !== inventory_hostname) %>
  loop_control: { label: <%= item.name %> }

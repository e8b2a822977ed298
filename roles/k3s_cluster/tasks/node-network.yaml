# Sets the variable k3s_node_network. Runs once per host, before the k3s configuration is written.
- name: Choose the node's address and interface
  k3s_node_network:
    nodes: <%= k3s_network_nodes[inventory_hostname] ?? [] %>
    families: "<%= unique(k3s_cluster_cidrs.map(cidr => cidr.includes(':') ? 6 : 4)) %>"
    flannel: <%= k3s_has_flannel %>
  when: vars.k3s_node_network === undefined && !k3s_network.vpn

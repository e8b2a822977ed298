- include_role: { name: k3s_node_name }
  vars: { k3s_reboots: true }

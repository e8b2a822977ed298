- include_role: { name: k3s_cluster, tasks_from: node-name }
  vars: { k3s_reboots: true }

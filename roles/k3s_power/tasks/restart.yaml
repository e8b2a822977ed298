- include_role: { name: k3s_cluster, tasks_from: node-name }

- name: Restart k3s
  k3s_start: { unit: <%= k3s_unit %>, restart: true, timeout: <%= k3s_start_timeout %> }
  register: k3s_started

- include_role: { name: k3s_cluster, tasks_from: node-name }

- name: Restart k3s
  k3s_start: { unit: <%= k3s_unit %>, data_dir: <%= k3s_data_dir %>, restart: true, timeout: <%= k3s_start_timeout %> }
  register: k3s_started

- include_role: { name: k3s_cluster, tasks_from: node-name }

- name: Stop k3s
  service: { name: <%= k3s_unit %>, state: stopped, timeout: <%= k3s_stop_timeout %> }

- name: Start the datastore servers
  k3s_start: { data_dir: <%= k3s_data_dir %>, timeout: <%= k3s_start_timeout %> }
  when: k3s_server_role !== 'control-plane'

- import_tasks: read-token.yaml

- import_tasks: token.yaml

- name: Start the other servers
  k3s_start: { data_dir: <%= k3s_data_dir %>, timeout: <%= k3s_start_timeout %> }

- include_role: { name: k3s_power, tasks_from: ready.yaml }

- include_role: { name: k3s_power, tasks_from: remember.yaml }

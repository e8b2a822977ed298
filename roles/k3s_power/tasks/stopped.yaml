- name: Stop k3s
  service: { name: <%= k3s_unit %>, state: stopped, timeout: <%= k3s_stop_timeout %> }

- include_role: { name: k3s_cluster, tasks_from: pods }
  when: kill

- name: Find running containers
  script: containers.sh look <%= quote(k3s_data_dir) %>
  check_mode: false
  changed_when: false
  when: kill
  register: k3s_containers

- name: Stop the containers
  vars: { tsplay_topic: notable, tsplay_changes: [stop the containers] }
  script: containers.sh end <%= quote(k3s_data_dir) %>
  environment: { TIMEOUT_FACTOR: <%= cluster_timeout_factor %> }
  when: kill && k3s_containers.stdout !== ''

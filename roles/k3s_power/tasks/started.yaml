- include_role: { name: k3s_node_name }

- name: Start k3s
  k3s_start: { unit: <%= k3s_unit %>, timeout: <%= k3s_start_timeout %> }
  register: k3s_started

- import_tasks: ready.yaml

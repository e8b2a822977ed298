- include_role: { name: kube_node, tasks_from: before }
  vars: { cluster_node_action: restart }
  when: cluster_before_node !== null

- import_tasks: spare.yaml

- include_role: { name: k3s_node_name }

- name: Restart k3s
  k3s_start: { unit: <%= k3s_unit %>, restart: true, timeout: <%= k3s_start_timeout %> }
  register: k3s_started

- import_tasks: ready.yaml

- import_tasks: remember.yaml

- include_role: { name: kube_node, tasks_from: after }
  vars: { cluster_node_action: restart }
  when: cluster_after_node !== null

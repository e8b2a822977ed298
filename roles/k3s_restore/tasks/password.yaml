# A reinstalled machine's node password differs from the one in the restored data, so the cluster would reject the node.
- name: Delete the restored node password of this host
  kube_delete: { resource: secrets, namespace: kube-system, names: ['<%= k3s_node_name %>.node-password.k3s'], kubectl: <%= k3s_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
  delegate_to: <%= k3s_restore_api_host %>
  register: k3s_password_secret
  until: "!k3s_password_secret.failed"
  retries: <%= Math.ceil(cluster_api_timeout / 2) %>
  delay: 2
  when: k3s_is_node && !ansible_check_mode

- name: Check whether the node exists in the restored cluster
  kube_list: { resource: nodes, name: <%= k3s_node_name %>, fields: [], required: true, kubectl: <%= k3s_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= k3s_restore_api_host %>
  register: k3s_restored_node
  when: k3s_is_node && !ansible_check_mode

- name: Let a node that joined after the backup register again
  include_role: { name: k3s_service, tasks_from: drop-certificate }
  when: "!ansible_check_mode && k3s_restored_node.nodes?.length === 0"

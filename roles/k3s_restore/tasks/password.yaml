# A reinstalled machine's node password differs from the one in the restored data, so the cluster would reject the node.
- name: Delete the restored node password of this host
  command:
    argv: [<%= k3s_binary_path %>, kubectl, -n, kube-system, delete, secret, <%= k3s_node_name %>.node-password.k3s, --ignore-not-found]
  delegate_to: <%= k3s_restore_api_host %>
  timeout: <%= 60 * cluster_timeout_factor %>
  register: k3s_password_secret
  until: k3s_password_secret.rc === 0
  retries: <%= Math.ceil(cluster_api_timeout / 2) %>
  delay: 2
  changed_when: k3s_password_secret.stdout !== ''
  when: k3s_is_node && !ansible_check_mode

- name: Check whether the node exists in the restored cluster
  command:
    argv: [<%= k3s_binary_path %>, kubectl, get, node, <%= k3s_node_name %>, --ignore-not-found, -o, name]
  delegate_to: <%= k3s_restore_api_host %>
  timeout: <%= 60 * cluster_timeout_factor %>
  changed_when: false
  register: k3s_restored_node
  when: k3s_is_node && !ansible_check_mode

- name: Let a node that joined after the backup register again
  include_role: { name: k3s_service, tasks_from: drop-certificate }
  when: "!ansible_check_mode && k3s_restored_node.stdout === ''"

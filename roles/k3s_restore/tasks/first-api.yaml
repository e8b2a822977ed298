# A reinstalled machine's node password differs from the one in the restored data, so this start cannot complete until the
# stored password is deleted.
- name: Start k3s in the background
  command: { argv: [systemctl, enable, --now, --no-block, k3s] }
  when: facts.init === 'systemd'

- name: Start k3s with OpenRC
  service: { name: <%= k3s_unit %>, state: started, enabled: true, timeout: <%= k3s_start_timeout %> }
  when: facts.init !== 'systemd'

- name: Delete the restored node password of this server
  kube_delete: { resource: secrets, namespace: kube-system, names: ['<%= k3s_node_name %>.node-password.k3s'], kubectl: <%= k3s_kubectl %>, timeout: <%= 10 * cluster_timeout_factor %> }
  register: k3s_password_secret
  until: "!k3s_password_secret.failed"
  retries: <%= k3s_start_timeout %>
  delay: 1
  when: "!ansible_check_mode"

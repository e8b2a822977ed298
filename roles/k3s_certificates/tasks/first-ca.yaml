- import_tasks: compare-ca.yaml

- import_tasks: load-ca.yaml

- import_tasks: compare-ca.yaml

- name: Check that k3s has installed the new CAs
  assert:
    code: rotation
    that: "!k3s_ca_differs || ansible_check_mode"
    fail_msg: >-
      k3s on <%= inventory_hostname %> has restarted and still uses the old <%= k3s_ca_outdated.join(', ') %>.
      No token and no other node was changed
    remedies: [{ text: Look for the cause, command: status }]
    quiet: true

- import_tasks: read-token.yaml

- import_tasks: token.yaml

- include_role: { name: k3s_power, tasks_from: remember.yaml }
  when: k3s_token_replaced.stdout !== '' && !ansible_check_mode

- include_role: { name: k3s_server, tasks_from: kubeconfigs }
  when: kube_is_server

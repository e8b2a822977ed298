- import_tasks: compare-ca.yaml

- import_tasks: token.yaml

- name: Restart k3s with the new CAs
  include_role: { name: k3s_power, tasks_from: restarted.yaml }
  when: k3s_ca_differs || k3s_token_replaced.stdout !== ''

- include_role: { name: k3s_server, tasks_from: kubeconfigs }
  when: kube_is_server

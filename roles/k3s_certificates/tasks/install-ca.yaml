- import_tasks: compare-ca.yaml

- import_tasks: distribute-ca.yaml

- import_tasks: load-ca.yaml

- include_role: { name: k3s_server, tasks_from: kubeconfigs }
  when: kube_is_server

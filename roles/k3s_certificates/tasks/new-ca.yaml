- include_tasks: check-ca.yaml
  when: vars.k3s_ca_changes === undefined

- import_tasks: service-key.yaml
  when: service_account_key

- import_tasks: compare-ca.yaml

- include_role: { name: kube_cluster, tasks_from: ownership/remember-ca }
  when: ca_dir !== null

- import_tasks: save-ca.yaml
  vars: { tsplay_topic: step }
  when: k3s_ca_differs && inventory_hostname === k3s_ca_first_server

- import_tasks: restart-all.yaml
  when: k3s_ca_is_disruptive

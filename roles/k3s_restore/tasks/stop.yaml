- include_role: { name: kube_cluster, tasks_from: ownership/remember-ca }

- include_role: { name: k3s_cluster, tasks_from: node-name }

- import_tasks: stop-service.yaml
  when: k3s_restore_needs_stop && !k3s_is_new_server

# The restored Node may have another subnet.
- include_role: { name: k3s_service, tasks_from: drop-subnet }
  when: k3s_restore_needs_stop && !k3s_is_new_server

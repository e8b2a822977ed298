# Entry point for playbooks such as cluster.yaml: it queries the cluster only if the inventory requests addons.
- include_tasks: objects.yaml
  when: k3s_addons_requested

- import_tasks: host.yaml

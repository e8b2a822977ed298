# For playbooks with other tasks: the cluster is only queried if the inventory requests something.
- include_tasks: objects.yaml
  when: k3s_addons_asked

- import_tasks: host.yaml

- include_role: { name: k3s_upgrade, tasks_from: save }

- import_role: { name: k3s_service, tasks_from: upgrade }

# Update the kubeconfigs, because k3s may renew its certificates when it starts.
- import_tasks: kubeconfigs.yaml
  when: facts.k3s.managed

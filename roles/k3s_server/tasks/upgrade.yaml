- name: Take a snapshot, unless an earlier play has
  include_role: { name: k3s_upgrade, tasks_from: save }

- name: Switch to the new version, and restart k3s
  import_role: { name: k3s_service, tasks_from: upgrade }

# Update the kubeconfigs, because k3s may renew its certificates when it starts.
- name: Update the kubeconfigs
  import_tasks: kubeconfigs.yaml
  when: facts.k3s.managed

# The firewalls only need an update if nodes have joined or left.
- import_role: { name: kube_remove, tasks_from: update-firewall }
  when: kube_scale_changes

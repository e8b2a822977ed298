- import_role: { name: kube_remove, tasks_from: update-firewall }
  when: kubeMembersChange({ kube_joining, kube_removed_nodes, kube_former_nodes, hostvars })

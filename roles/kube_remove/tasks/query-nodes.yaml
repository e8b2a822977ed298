# A host that this run has joined has become a node since it was read.
- include_role: { name: kube_cluster, tasks_from: ownership }
  when: vars.kube_owner === undefined || kube_joining.includes(inventory_hostname)

- include_role: { name: kube_cluster, tasks_from: survey/read }

# A host that this run has joined has become a node since it was read.
- include_role: { name: kube_ownership }
  when: vars.kube_owner === undefined || kube_joining.includes(inventory_hostname)

- include_role: { name: kube_survey, tasks_from: read }

# For later plays: kube_leave has the hosts that leave, kube_stay those whose node works and stays.
- name: Group the hosts by what happens to them
  group_by: { key: "<%= kube_leaving_node !== null ? 'kube_leave' : 'kube_stay' %>" }
  when: kube_leaving_node !== null || kube_removal.nodes.some(node => node.host === inventory_hostname && node.ready)

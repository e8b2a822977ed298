# Creates groups for later plays: kube_leave for the hosts being removed, and kube_stay for the other Ready nodes.
- name: Group the hosts by planned action
  group_by: { key: "<%= kube_leaving_node !== null ? 'kube_leave' : 'kube_stay' %>" }
  when: kube_leaving_node !== null || kube_removal.nodes.some(node => node.host === inventory_hostname && node.ready)

- name: Start the plays of the removal
  group_by: { key: kube_removes }
  run_once: true

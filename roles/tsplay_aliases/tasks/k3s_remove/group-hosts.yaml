- import_role: { name: kube_remove, tasks_from: group-hosts }

- name: Add the host to the legacy group
  group_by: { key: "<%= kube_leaving.includes(inventory_hostname) ? 'k3s_leave' : 'k3s_stay' %>" }
  when: "[...kube_leaving, ...kube_staying].includes(inventory_hostname)"

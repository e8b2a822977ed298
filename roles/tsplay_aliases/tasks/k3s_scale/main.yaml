- import_role: { name: kube_scale }

- name: Add the host to the legacy group
  group_by: { key: "k3s_<%= kube_scale.action[inventory_hostname] %>" }
  when: kube_scale.action[inventory_hostname] !== undefined

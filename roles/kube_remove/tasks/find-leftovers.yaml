- include_role: { name: kube_cluster, tasks_from: ownership }
  when: vars.kube_owner === undefined

- name: Report hosts that will not be changed
  debug: { msg: <%= kube_owner.reason %> }
  when: kube_membership.idle.includes(inventory_hostname) && kube_owner.reason !== null

- name: Check for leftovers of an interrupted run
  stat: { path: <%= kube_paths.config %> }
  ignore_unreachable: true
  when: kube_membership.idle.includes(inventory_hostname) && kube_owner.removable
  register: kube_idle_files

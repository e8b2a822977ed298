# On a host whose node was removed, or on which an interrupted run has left an installation.
# Of a host that leaves, the facts were gathered when it was checked.
- name: Gather the facts that the removal needs
  setup: {}
  when: vars.kube_idle_files?.stat?.exists === true

- include_role: { name: kube_distribution, tasks_from: wipe }
  when: kube_scale_uninstalls

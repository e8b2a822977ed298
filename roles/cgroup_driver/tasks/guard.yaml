# Playbooks that drain the nodes one at a time set cgroup_driver_rolls.
- name: Check that no running pods would be orphaned
  kube_refuse: { problems: <%= kubeRuntimeProblems(cgroup_change) %> }
  vars:
    cgroup_change:
      host: <%= inventory_hostname %>
      distribution: <%= kube_distribution %>
      description: <%= cgroup_change_description %>
      drains: <%= cgroup_driver_drain %>
      alone: <%= ansible_play_hosts.length === 1 || vars.cgroup_driver_postpones === true %>
  when: kube_installed.service === 'active' && vars.cgroup_driver_rolls !== true

# Playbooks that drain the nodes one at a time set cgroup_driver_rolls to pass these checks.
- name: Check that no running pods would be orphaned
  assert:
    that: kube_installed.service !== 'active' || cgroup_driver_drain || vars.cgroup_driver_rolls === true
    fail_msg: >-
      <%= cgroup_change_description %> while <%= kube_distribution %> runs, and the kubelet could not manage the existing
      pods: set cgroup_driver_drain: true to drain the node first, or drain it and stop <%= kube_distribution %> yourself

- name: Check that only one node changes at a time
  assert:
    that: kube_installed.service !== 'active' || ansible_play_hosts.length === 1 || vars.cgroup_driver_rolls === true || vars.cgroup_driver_postpones === true
    fail_msg: >-
      <%= cgroup_change_description %>, and for this, the node must be drained. Only one node can be drained at a time:
      run the playbook with --limit <%= inventory_hostname %>, then with the next host

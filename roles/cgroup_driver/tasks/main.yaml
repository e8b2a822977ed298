- name: Check that the memory cgroup controller is enabled
  assert:
    code: unfit-host
    that: facts.cgroup.controllers.includes('memory')
    fail_msg: >-
      the kernel has no memory controller (cgroup v<%= facts.cgroup.version %>), so <%= kube_distribution %> would not
      start; on a Raspberry Pi, add cgroup_memory=1 cgroup_enable=memory to cmdline.txt and reboot
  # In check mode, node_prep has not rebooted a new Raspberry Pi.
  when: "!(ansible_check_mode && cgroup_awaits_reboot)"
  vars: { cgroup_awaits_reboot: "<%= vars.node_prep_boot_probe?.rc === 0 %>" }

- name: Refuse a change that would orphan running pods, unless preflight has checked
  include_tasks: refuse.yaml
  when: vars.cgroup_look === undefined

- name: Leave the change of a running node to its turn in the plan
  include_tasks: due.yaml
  when: cgroup_is_postponed

- name: Give an external runtime the cgroup driver of the kubelet
  include_tasks: change.yaml
  when: "!cgroup_is_postponed && (cgroup_runtime_changes || !kube_own_runtime)"

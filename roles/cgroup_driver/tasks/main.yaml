- name: Check that the memory cgroup controller is enabled
  assert:
    that: facts.cgroup.controllers.includes('memory')
    fail_msg: >-
      the kernel has no memory controller (cgroup v<%= facts.cgroup.version %>), so <%= kube_distribution %> would not
      start; on a Raspberry Pi, add cgroup_memory=1 cgroup_enable=memory to cmdline.txt and reboot

- include_tasks: refuse.yaml
  when: vars.cgroup_look === undefined

- include_tasks: due.yaml
  when: cgroup_is_postponed

- include_tasks: change.yaml
  when: "!cgroup_is_postponed && (cgroup_runtime_changes || !kube_own_runtime)"

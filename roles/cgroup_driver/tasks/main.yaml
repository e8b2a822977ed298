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

- include_tasks: containerd-read.yaml
  when: cgroup_runtime_changes && container_runtime === 'containerd'

- include_tasks: vacate.yaml
  when: cgroup_runtime_changes

- include_tasks: docker.yaml
  when: container_runtime === 'docker'

- include_tasks: containerd.yaml
  when: container_runtime === 'containerd' && !cgroup_is_postponed

- include_tasks: crio.yaml
  when: container_runtime === 'crio' && !cgroup_is_postponed

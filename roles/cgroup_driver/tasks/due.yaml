# Sets cgroup_restart_due to whether the role would restart containerd or CRI-O. Changes nothing.
- include_tasks: containerd-read.yaml
  when: container_runtime === 'containerd'

- include_tasks: crio-read.yaml
  when: container_runtime === 'crio'

- import_tasks: unread.yaml

- name: Decide whether the runtime must restart
  set_fact: { cgroup_restart_due: <%= cgroup_changed_files.stdout !== '' || cgroup_config_differs %> }
  vars:
    cgroup_config_differs: >-
      <%= container_runtime === 'crio' ? cgroup_crio_wanted !== cgroup_crio_current : cgroup_containerd_wanted !== cgroup_containerd_now %>

- import_tasks: containerd-read.yaml

- import_tasks: ask.yaml

- include_tasks: vacate.yaml
  when: "!['', kube_cgroup_driver].includes(cgroup_current_driver)"

- include_tasks: containerd-change.yaml
  when: cgroup_containerd_wanted !== cgroup_containerd_now

- import_tasks: unread.yaml

- name: Restart containerd
  service: { name: containerd, state: restarted }
  when: "!ansible_check_mode && cgroup_changed_files.stdout !== ''"
  register: cgroup_containerd_restarted

- include_tasks: verify.yaml
  when: cgroup_containerd_restarted.changed

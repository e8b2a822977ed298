- name: Read the settings of containerd
  slurp: { src: /etc/containerd/config.toml }
  failed_when: false
  register: cgroup_containerd_file

- name: Check the format of containerd's settings
  assert:
    that: cgroup_containerd_now.trim() === '' || /^[ \t]*version *= *[234]/m.test(cgroup_containerd_now)
    fail_msg: >-
      the version in /etc/containerd/config.toml is not 2, 3 or 4: move the file away, or convert it with containerd config migrate

- import_tasks: ask.yaml

- include_tasks: vacate.yaml
  when: "!['', kube_cgroup_driver].includes(cgroup_driver_now)"

- include_tasks: containerd-change.yaml
  when: cgroup_containerd_wanted !== cgroup_containerd_now

# The socket has the age of the process.
- name: Check whether containerd has read its settings
  shell: test -z "$(find /etc/containerd/config.toml -newer /run/containerd/containerd.sock)"
  changed_when: false
  register: cgroup_containerd_fresh
  failed_when: false
  when: "!ansible_check_mode"

- name: Restart containerd
  service: { name: containerd, state: restarted }
  when: "!ansible_check_mode && cgroup_containerd_fresh.rc !== 0"
  register: cgroup_containerd_restarted

- include_tasks: verify.yaml
  when: cgroup_containerd_restarted.changed

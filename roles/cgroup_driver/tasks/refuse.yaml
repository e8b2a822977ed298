# Also part of preflight, before any host is changed: a running k3s would lose its pods.
- name: Check that the init supports the cgroup driver
  assert:
    that: k3s_cgroup_driver !== 'systemd' || facts.init === 'systemd'
    fail_msg: 'cgroup_driver is systemd, but the init of this host is <%= facts.init %>: use auto or cgroupfs'

- name: Read the runtime of the running k3s
  inspect: { src: probe.sh, argv: [<%= k3s_config_dir %>, <%= k3s_data_dir %>, <%= cgroup_service_file %>] }
  when: facts.k3s.service === 'active'
  register: cgroup_look

# k3s sets the same driver for its containerd and kubelet, unless a template of containerd sets another.
- name: Check the cgroup driver of k3s's own containerd
  assert:
    that: cgroup_own.length === 0 || cgroup_driver === 'auto' || cgroup_own.includes('runtime ' + (k3s_cgroup_driver === 'systemd'))
    fail_msg: >-
      cgroup_driver is <%= cgroup_driver %>, but the template of k3s's containerd sets another driver: change
      containerd_config_template, or use cgroup_driver: auto
  when: facts.k3s.service === 'active' && container_runtime === 'k3s'

- include_tasks: ask.yaml
  when: facts.k3s.service === 'active' && container_runtime !== 'k3s'

- include_tasks: guard.yaml
  when: >-
    cgroup_switches || (facts.k3s.service === 'active' && container_runtime !== 'k3s' && !['', k3s_cgroup_driver].includes(cgroup_driver_now))

# Rejects changes that would orphan the pods of a running node. Preflight also runs this file, before any host is changed.
- name: Check that the init system supports the cgroup driver
  assert:
    code: wrong-setting
    that: kube_cgroup_driver !== 'systemd' || facts.init === 'systemd'
    fail_msg: cgroup_driver is systemd, but the init of this host is <%= facts.init %>
    setting: cgroup_driver
    remedies:
      - Use auto or cgroupfs

- include_role: { name: kube_cluster, tasks_from: steps/runtime-in-use }

# A distribution sets the same driver for its bundled containerd and its kubelet, unless a containerd template overrides it.
- name: Check the cgroup driver of the embedded containerd
  vars: { cgroup_wanted_line: "runtime <%= kube_cgroup_driver === 'systemd' %>" }
  assert:
    code: wrong-setting
    that: cgroup_embedded_runtime_lines.length === 0 || cgroup_driver === 'auto' || cgroup_embedded_runtime_lines.includes(cgroup_wanted_line)
    fail_msg: cgroup_driver is <%= cgroup_driver %>, but the template of <%= kube_distribution %>'s containerd sets another driver
    setting: cgroup_driver
    remedies:
      - "Change containerd_config_template, or use cgroup_driver: auto"
  when: kube_installed.service === 'active' && kube_own_runtime

- include_tasks: ask.yaml
  when: kube_installed.service === 'active' && !kube_own_runtime

- include_tasks: guard.yaml
  when: cgroup_stops_pods

# Compares the live cgroup drivers after the service has started. If they differ, the node may be Ready but start no pods.
- import_tasks: effective.yaml

- name: Check that kubelet and runtime use the same cgroup driver
  assert:
    code: cgroup-driver
    that: "Object.values(cgroup_effective).includes('') || cgroup_effective.runtime === cgroup_effective.kubelet"
    fail_msg: kubelet uses the cgroup driver <%= cgroup_effective.kubelet %>, but <%= cgroup_runtime_name %> uses <%= cgroup_effective.runtime %>, so pods would not start
    remedies:
      - Remove cgroup-driver from kubelet-arg (also in <%= kube_paths.config_file %>.d), and set cgroup_driver instead

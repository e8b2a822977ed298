argument_specs:
  main:
    short_description: Gives the kubelet and the container runtime the same cgroup driver.
    options:
      containerd_cni_bin_dir: { type: path, description: 'Directory of the CNI plugins for containerd and CRI-O. Default: the directory of k3s.' }
      containerd_cni_conf_dir: { type: path, description: 'Directory of the CNI configuration for containerd and CRI-O. Default: the directory of k3s.' }
      cgroup_driver_drain: { type: bool, default: false, description: 'Whether a node with pods may be drained, and k3s stopped, to change the container runtime or the cgroup driver.' }
      cgroup_driver_timeout: { type: int, default: 15, description: 'How long to wait until a restarted runtime reports its cgroup driver, in seconds.' }

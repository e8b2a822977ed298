containerd_cni_bin_dir: <%= kube_cni_dirs.bin %>
containerd_cni_conf_dir: <%= kube_cni_dirs.conf %>
cgroup_driver_drain: false

kubeadm_mirror: https://dl.k8s.io/release
kubeadm_package_repository: 'https://pkgs.k8s.io/core:/stable:'

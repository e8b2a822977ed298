kubeadm_network_manifest: null
kubeadm_calico_vxlan_mode: null
kubeadm_network_policy_image: null
kubeadm_helm: helm
kubeadm_helm_version: v4.2.0
kubeadm_helm_sha256: null
kubeadm_helm_mirror: https://get.helm.sh

kubeadm_mirror: https://dl.k8s.io/release
kubeadm_package_repository: 'https://pkgs.k8s.io/core:/stable:'

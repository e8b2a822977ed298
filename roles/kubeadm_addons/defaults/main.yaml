kubeadm_network_manifest: null
kubeadm_helm: helm

kubeadm_network_manifest: null
kubeadm_calico_vxlan_mode: null
kubeadm_helm: helm

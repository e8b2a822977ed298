argument_specs:
  main:
    short_description: Installs the pod network, manifests and charts of a kubeadm cluster.
    options:
      kubeadm_network_manifest: { type: str, description: 'The manifest of flannel or Calico: a URL, or a file relative to the inventory. Default: flannel v0.28.4, Calico v3.31.2.' }
      kubeadm_calico_vxlan_mode: { type: str, choices: [Always, CrossSubnet], description: 'Which traffic between nodes Calico encapsulates. Only for a new cluster. Default: Always, or the mode of kubeadm_network_manifest.' }
      kubeadm_helm: { type: path, default: helm, description: 'Helm on the servers, for cluster_charts. You must install it.' }

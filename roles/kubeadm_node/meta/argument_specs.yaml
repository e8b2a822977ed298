argument_specs:
  main:
    short_description: Installs, joins, changes, upgrades and resets a kubeadm node.
    options: {}
  addons:
    short_description: Installs the pod network, manifests and charts of a kubeadm cluster.
    options:
      kubeadm_network_manifest: { type: str, description: 'The manifest of flannel or Calico: a URL, or a file relative to the inventory. Default: flannel v0.28.4, Calico v3.31.7. A cluster with Calico v3.31.2 keeps it.' }
      kubeadm_calico_vxlan_mode: { type: str, choices: [Always, CrossSubnet], description: 'Which traffic between nodes Calico encapsulates. Only for a new cluster. Default: Always, or the mode of kubeadm_network_manifest.' }
      kubeadm_network_policy_image: { type: str, description: 'The image of kube-network-policies. Default: networking/kube-network-policies:v1.2.0 in kubeadm_image_repository.' }
      kubeadm_helm: { type: path, default: helm, description: 'Helm on the servers, for cluster_charts. With the default, tsplay installs it if it is missing.' }
      kubeadm_helm_version: { type: str, default: v4.2.0, description: 'The Helm version that tsplay installs. An installed Helm is not replaced.' }
      kubeadm_helm_sha256: { type: str, description: 'The checksum of its archive. tsplay knows those of the default version for amd64 and arm64.' }
      kubeadm_helm_mirror: { type: str, default: 'https://get.helm.sh', description: 'Base URL of helm-VERSION-linux-ARCH.tar.gz. With airgap_dir, the file is taken from there.' }
  install:
    short_description: Installs kubeadm, kubelet and kubectl, the CNI plugins, and images.
    options:
      kubeadm_mirror: { type: str, default: 'https://dl.k8s.io/release', description: 'Base URL of the binaries: <mirror>/<version>/bin/linux/<arch>/<file>, each with a .sha256 file.' }
      kubeadm_package_repository: { type: str, default: 'https://pkgs.k8s.io/core:/stable:', description: 'Base URL of the packages: <repository>/<minor>/deb/ or rpm/.' }

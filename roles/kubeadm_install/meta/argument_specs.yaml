argument_specs:
  main:
    short_description: Installs kubeadm, kubelet and kubectl, the CNI plugins, and images.
    options:
      kubeadm_mirror: { type: str, default: 'https://dl.k8s.io/release', description: 'Base URL of the binaries: <mirror>/<version>/bin/linux/<arch>/<file>, each with a .sha256 file.' }
      kubeadm_package_repository: { type: str, default: 'https://pkgs.k8s.io/core:/stable:', description: 'Base URL of the packages: <repository>/<minor>/deb/ or rpm/.' }

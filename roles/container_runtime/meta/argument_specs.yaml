argument_specs:
  main:
    short_description: Installs and configures the container runtime of a node.
    options:
      containerd_config_extra: { type: str, context: { distribution: k3s }, description: 'TOML to add to the configuration of the containerd of k3s.' }
      containerd_config_template: { type: str, context: { distribution: k3s }, description: 'A Go template that replaces the whole configuration of the containerd of k3s.' }
      k3s_snapshotter: { type: str, choices: [overlayfs, fuse-overlayfs, stargz, native, btrfs, zfs], description: 'The snapshotter of the containerd of k3s. stargz starts pods before their images are downloaded.' }
      cluster_pause_image: { type: str, description: 'The sandbox (pause) image, for all runtimes. Set it if hosts can only use your own registry.' }
      k3s_default_runtime: { type: str, description: 'The default runtime of pods in the containerd of k3s, such as nvidia.' }
      registry_files: { type: list, elements: path, default: [], description: 'CA and client certificates on your machine, to copy to /etc/rancher/k3s/registries.d. registries_config_yaml can use them.' }
      nvidia_runtime: { type: bool, default: false, description: 'For hosts with a GPU: install the NVIDIA container runtime, and create its RuntimeClass in the cluster.' }
      nvidia_packages: { type: list, elements: str, default: [nvidia-container-toolkit], description: 'Packages to install with nvidia_runtime, if the runtime is missing.' }
      container_runtime_repository:
        type: dict
        description: 'Package repository of the runtime, for hosts with apt, dnf or yum. Default: the packages of the distribution.'
        options:
          name: { type: str, required: true, description: Name of the repository on the host. }
          url: { type: str, required: true, description: 'URL of the repository, in the format of apt, or of dnf and yum.' }
          suites: { type: list, elements: str, default: [/], description: Suites of an apt repository. }
          components: { type: list, elements: str, default: [], description: Components of an apt repository. }
          key: { type: str, description: 'Signing key: a URL or, for apt, also the text of the key.' }
      docker_packages: { type: list, elements: str, default: [docker.io], description: 'Packages to install with container_runtime: docker. With the default, an existing Docker of another package is accepted.' }
      containerd_packages: { type: list, elements: str, default: [containerd], description: 'Packages to install with container_runtime: containerd. With the default, an existing containerd of another package is accepted.' }
      crio_packages: { type: list, elements: str, default: [cri-o], description: 'Packages to install with container_runtime: crio. With the default, an existing CRI-O of another package is accepted.' }

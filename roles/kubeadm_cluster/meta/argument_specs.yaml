argument_specs:
  main:
    short_description: Has the settings of kubeadm, plans its changes, and adopts its nodes.
    options:
      kubeadm_version: { type: str, description: 'The Kubernetes version, such as v1.37.2. Required; v1.32 or later.' }
      kubeadm_pod_network: { type: str, default: flannel, choices: [flannel, calico, bridge, none], description: 'The pod network. none: your manifests or charts install one.' }
      kubeadm_network_policy: { type: bool, description: 'With flannel or bridge: enforce NetworkPolicies with kube-network-policies. Default: true for a new cluster, otherwise the state of the cluster.' }
      kubeadm_pod_subnet: { type: str, default: 10.244.0.0/16, description: 'The pod CIDR; two, separated by a comma, for dual-stack. Empty if the pod network assigns the addresses itself.' }
      kubeadm_service_subnet: { type: str, default: 10.96.0.0/12, description: 'The Service CIDR; two, separated by a comma, for dual-stack.' }
      kubeadm_dns_domain: { type: str, default: cluster.local, description: The DNS domain of services. }
      kubeadm_image_repository: { type: str, default: registry.k8s.io, description: The repository of the Kubernetes images. }
      kubeadm_listen_port: { type: int, default: 6443, description: The port of the API servers. }
      kubeadm_cluster_config: { type: dict, default: {}, description: 'Fields of ClusterConfiguration (v1beta4). extraArgs may also be a mapping.' }
      kubeadm_proxy_config: { type: dict, default: {}, description: Fields of KubeProxyConfiguration. }
      kubeadm_kubelet_config: { type: dict, default: {}, description: 'Fields of KubeletConfiguration, for a host, a group or all.' }
      kubeadm_kubelet_args: { type: dict, default: {}, description: 'Flags of the kubelet, without their dashes.' }
      kubeadm_patches: { type: list, elements: dict, default: [], description: 'Patches of kubeadm, each with target, patch and type (strategic, merge or json).' }
      kubeadm_files: { type: dict, default: {}, no_log: true, description: 'Files in /etc/kubernetes/pki/tsplay of servers, which the API server can read. The values are text, or data that is written as YAML.' }
      kubeadm_encrypt_secrets: { type: bool, description: 'Encrypt Secrets in etcd. It cannot change later. Default: true for a new cluster, otherwise the state of the cluster or its backup.' }
      kubeadm_external_ca: { type: bool, default: false, context: { place: first server }, description: 'Keep the keys of cluster_ca_dir on your machine, which then signs all certificates. Only for a new cluster.' }
      kubeadm_etcd_group: { type: str, default: etcd, context: { place: first server }, description: 'The group of the separate etcd hosts. If it is missing or equals the servers, these run etcd.' }
      kubeadm_schedulable: { type: bool, context: { place: servers }, description: 'For a server: whether it runs your pods. Default: if it is also in the group of agents, or if there are no agents.' }
      kubeadm_hostname: { type: str, description: 'For a host: the name of its node. Default: its host name.' }
      kubeadm_advertise_address: { type: str, context: { place: servers }, description: 'For a server: the address of its API server and its etcd. Default: that of its node.' }
      kubeadm_ignore_preflight_errors: { type: list, elements: str, default: [], description: Checks of kubeadm whose errors are only warnings. }
      kubeadm_timeout: { type: int, default: 300, description: 'Time limit of each wait for a component or a node, in seconds.' }
      kubeadm_install: { type: str, default: binaries, choices: [binaries, packages], description: 'Where kubeadm, kubelet and kubectl come from.' }
      kubeadm_bin_dir: { type: path, default: /usr/local/bin, description: The directory of the links to the binaries. }

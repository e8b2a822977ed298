argument_specs:
  main:
    short_description: Runs etcd for a kubeadm cluster on separate hosts.
    options:
      kubeadm_etcd_version: { type: str, description: 'The etcd version on separate hosts; v3.5 or later. Default: that of the running members, or v3.5.33 in a new cluster.' }
      kubeadm_etcd_mirror: { type: str, default: 'https://github.com/etcd-io/etcd/releases/download', description: 'Base URL of the downloads: <mirror>/<version>/<file>. The archive is verified with SHA256SUMS.' }
      kubeadm_etcd_args: { type: dict, default: {}, description: 'Flags of etcd on separate hosts, without their dashes.' }

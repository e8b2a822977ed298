argument_specs:
  main:
    short_description: Applies manifests, charts and namespaces, and installs tools on the hosts.
    options:
      cluster_manifests:
        type: list
        elements: raw
        description: >-
          Objects of the cluster: files or directories on your machine, URLs, objects, or mappings of file, url (and sha256) or objects,
          with namespace, ignore_fields and state (present, initial, absent or unmanaged). Relative paths start in the directory of the inventory.
      cluster_charts:
        type: list
        elements: dict
        description: 'Helm charts. They are installed in this order.'
        options:
          name: { type: str, required: true, description: Name of the HelmChart in kube-system and of the Helm release. }
          chart: { type: str, description: 'Name of the chart in the repository, the URL of a .tgz file or of an OCI registry (oci://), or a path. Default: name.' }
          repo: { type: str, description: The URL of the repository. }
          username: { type: str, description: The user name for the repository or the OCI registry. }
          password: { type: str, description: Its password or token. }
          version: { type: str, description: 'Version of the chart. Default: the newest.' }
          namespace: { type: str, default: default, description: Namespace of the Helm release. It is created if it does not exist. }
          values: { type: raw, description: 'The values, as a mapping or as YAML text.' }
          values_files: { type: list, elements: str, description: 'Files with values. Later files override earlier ones, and values overrides all. Relative paths start in the directory of the inventory.' }
          update_crds: { type: bool, default: false, description: 'Apply the CRDs in crds/ of the chart before an upgrade. Helm never updates them.' }
          force_conflicts: { type: bool, default: false, description: 'With Helm 4: overwrite fields that another manager has changed.' }
          state: { type: str, choices: [present, initial, unmanaged], default: present, description: 'With initial, tsplay installs it once for each cluster. With unmanaged, it forgets the chart and leaves it installed.' }
          spec: { type: dict, default: {}, description: 'Other fields of the HelmChart spec: bootstrap, timeout, failurePolicy, authSecret, …' }
      cluster_allow_unenforced_policies: { type: bool, default: false, description: 'Accept NetworkPolicies that nothing enforces, in cluster_manifests and in the status.' }
      k3s_traefik_values: { type: raw, context: { types: [str, dict] }, description: 'Values for the Traefik of k3s, as a mapping or as YAML text.' }
      cluster_namespaces:
        type: dict
        description: 'Namespaces by name, each with pod_security (a standard, or enforce, audit, warn and version), quota, limits (of containers, as a mapping such as cpu: 500m; or the items of a LimitRange), labels, annotations.'
      cluster_addons_timeout: { type: int, default: 60, description: 'Time limit of each request to the cluster, in seconds.' }
      cluster_addons_wait: { type: bool, default: false, description: 'Wait until changed workloads are ready, and fail if they are not.' }
      cluster_addons_wait_timeout: { type: int, default: 300, description: 'Time limit for each chart, for deletions, and of cluster_addons_wait, in seconds.' }
      k3s_network_policy_log: { type: bool, default: false, description: 'Log packets that network policies reject. ulogd writes them to /var/log/ulog/syslogemu.log on each node.' }
      k3s_etcdctl_version: { type: str, description: 'The etcdctl version to install on servers with etcd, such as v3.5.21. Default: it is not installed.' }
      k3s_etcdctl_mirror: { type: str, default: 'https://github.com/etcd-io/etcd/releases/download', description: 'Base URL of the downloads: <mirror>/<version>/<file>. The files are verified with SHA256SUMS.' }
      k3s_etcdctl_dir: { type: path, description: 'A directory on your machine with etcd-VERSION-linux-ARCH.tar.gz and SHA256SUMS, instead of the mirror. Relative paths start in the directory of the inventory.' }
  dns:
    short_description: Scales CoreDNS with the number of nodes, and spreads it over them.
    options:
      cluster_dns_nodes_per_replica: { type: int, context: { place: first server }, description: 'CoreDNS gets a replica for every so many nodes. Default: tsplay does not scale it.' }
      cluster_dns_timeout: { type: int, default: 300, description: 'How long to wait for the replicas of CoreDNS, in seconds.' }

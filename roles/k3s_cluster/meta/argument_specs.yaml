argument_specs:
  main:
    short_description: Has the settings of k3s, and its steps for the shared roles.
    options:
      k3s_version: { type: str, description: 'The k3s version, such as v1.37.4+k3s1. Without it and k3s_channel, nodes keep their current version.' }
      k3s_channel: { type: str, description: 'Without k3s_version: install the newest version of a channel, which is stable, latest or a minor version such as v1.37. If the lookup fails, a running cluster keeps its version.' }
      k3s_channel_url: { type: str, default: 'https://update.k3s.io/v1-release/channels', description: 'The URL where tsplay looks up channels, from your machine.' }
      token: { type: str, no_log: true, description: "The secret of the servers. Without it, the first server generates one. Uploads to S3 need it." }
      agent_token: { type: str, no_log: true, description: "One secret for all agents. Without it, each agent gets a join token of its own. It cannot change later." }
      k3s_join_token_ttl: { type: str, description: 'The time after which the join token of an agent expires, such as 1h. Default: when its node is removed.' }
      use_external_database: { type: bool, default: false, description: The servers store their data in an external database (datastore-endpoint). }
      server_config_yaml: { type: raw, context: { types: [str, dict], place: servers }, description: 'YAML for /etc/rancher/k3s/config.yaml of servers. It overrides the other variables.' }
      agent_config_yaml: { type: raw, context: { types: [str, dict], place: agents }, description: YAML for /etc/rancher/k3s/config.yaml of agents. }
      registries_config_yaml: { type: raw, context: { types: [str, dict], distribution: any }, description: YAML for /etc/rancher/k3s/registries.yaml. }
      extra_server_args: { type: str, default: '', context: { place: servers }, description: 'Arguments for `k3s server`. They override server_config_yaml, and add to its lists. Lines may end with a backslash.' }
      extra_agent_args: { type: str, default: '', context: { place: agents }, description: 'Arguments for `k3s agent`. They override agent_config_yaml, and add to its lists. Lines may end with a backslash.' }
      extra_service_envs: { type: list, elements: str, default: [], no_log: true, context: { distribution: any }, description: Lines KEY=VALUE for the environment of the service. }
      extra_install_envs: { type: dict, default: {}, context: { distribution: any }, description: 'Variables for the installer of k3s. Only K3S_*, CONTAINERD_*, KINE_* and the proxy variables have an effect.' }
      k3s_server_location: { type: path, default: /var/lib/rancher/k3s, description: The data directory; /var/lib/rancher/k3s becomes a link to it. }
      systemd_dir: { type: path, default: /etc/systemd/system, description: The directory of the systemd unit. }
      k3s_files: { type: dict, default: {}, no_log: true, description: 'Files for k3s settings, such as an audit policy. The keys are file names in /etc/rancher/k3s/files, the values are text, or data that is written as YAML.' }
      k3s_bin_dir: { type: path, default: /usr/local/bin, description: 'The directory of the binary. By default, an installed k3s keeps its own.' }
      k3s_servicelb: { type: bool, description: "For a host: whether ServiceLB uses it. If any host has true or a pool, hosts without a value are not used. To remove the labels after you have deselected all hosts, set it to false." }
      k3s_servicelb_pool: { type: raw, context: { types: [str, list] }, description: 'For a host: its ServiceLB pool, or a list of pools (k3s versions since September 2026). Services select a pool with the label svccontroller.k3s.cattle.io/lbpool.' }
      k3s_pod_security:
        type: dict
        context: { place: servers }
        description: 'The default Pod Security Standard of namespaces, for all servers: enforce, audit, warn, version, exempt_namespaces, exempt_users, exempt_runtime_classes.'
        options:
          enforce: { type: str, default: privileged, choices: [privileged, baseline, restricted], description: Pods that violate it are rejected. }
          audit: { type: str, default: privileged, choices: [privileged, baseline, restricted], description: Pods that violate it are recorded in the audit log. }
          warn: { type: str, default: privileged, choices: [privileged, baseline, restricted], description: Users who create a pod that violates it get a warning. }
          version: { type: str, default: latest, description: 'The version of the standards: latest, or a minor version such as v1.37.' }
          exempt_namespaces: { type: list, elements: str, default: [kube-system], description: Namespaces that are not checked. }
          exempt_users: { type: list, elements: str, default: [], description: Users that are not checked. }
          exempt_runtime_classes: { type: list, elements: str, default: [], description: Runtime classes that are not checked. }
      k3s_datastore_endpoint: { type: str, no_log: true, context: { place: servers }, description: "The URL of an external database to use instead of etcd (datastore-endpoint of k3s)." }
      k3s_server_role: { type: str, default: all, choices: [all, etcd, control-plane], context: { place: servers }, description: 'For a server: whether it runs etcd, the control plane, or both (all).' }
      k3s_agentless: { type: bool, default: false, context: { place: servers }, description: 'For a server: do not run pods on it. It is then not a node.' }
      k3s_disable: { type: list, elements: str, default: [], context: { place: servers }, description: 'Components of k3s that are not installed: traefik, servicelb, coredns, local-storage, metrics-server, runtimes, and from v1.37 gateway-api-crd.' }
      k3s_network_policy: { type: bool, default: true, context: { place: servers }, description: 'Whether k3s enforces network policies.' }
      k3s_cloud_controller: { type: bool, default: true, context: { place: servers }, description: "Whether k3s's own cloud controller runs." }
      k3s_health_timeout: { type: int, description: 'Seconds to wait for an API server to respond. Default: 15, times cluster_timeout_factor.' }
      k3s_helm_controller: { type: bool, default: true, context: { place: servers }, description: Whether k3s installs charts. }
      k3s_kube_proxy: { type: bool, default: true, description: 'Whether kube-proxy runs. Some network plugins replace it.' }
      k3s_upgrade_rollback: { type: bool, default: false, description: 'Whether a node returns to its previous version if the new one does not start.' }
      k3s_upgrade_snapshot: { type: bool, default: true, description: 'Save the data before an upgrade, and refuse the upgrade if that is not possible.' }
      k3s_upgrade_fetch: { type: path, description: 'Directory on your machine to copy the snapshot and the token to before an upgrade. If it has another token for that host and version, they go into a new subdirectory.' }
  adopt:
    short_description: Checks that a run loses no setting of an installed k3s, and keeps the files of other installers.
    options:
      discard_settings: { type: bool, default: false, context: { distribution: any }, description: 'Configure a node although it loses settings that the inventory lacks.' }

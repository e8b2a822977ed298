# Every variable that the roles documented at commit 68c8ba1, by today's names. Its nodes must get the same configuration.
k3s_cluster:
  children:
    server:
      hosts:
        server-1: { cluster_node_ip: 192.0.2.11, cluster_node_zone: a, cluster_node_region: north, k3s_servicelb: true }
        server-2: { cluster_node_ip: 192.0.2.12, k3s_server_role: all, k3s_agentless: false }
        server-3: { cluster_node_ip: 192.0.2.13, k3s_servicelb_pool: edge }
      vars:
        extra_manifests: []
        user_kubectl: false
        k3s_files: { audit.yaml: { apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{ level: Metadata }] } }
        server_config_yaml: |
          etcd-snapshot-retention: 10
          kube-apiserver-arg: [audit-policy-file=/etc/rancher/k3s/files/audit.yaml]
        extra_server_args: --kube-apiserver-arg audit-log-maxage=30
    agent:
      hosts:
        agent-1: { cluster_node_labels: { pool: gpu }, cluster_node_taints: ["gpu=true:NoSchedule"], nvidia_runtime: true }
        agent-2: { container_runtime: containerd, cgroup_driver: systemd }
      vars:
        agent_config_yaml: { kubelet-arg: [max-pods=200] }
        extra_agent_args: --node-label zone=a
  vars:
    ansible_user: debian
    server_group: server
    agent_group: agent
    k3s_version: v1.34.2+k3s1
    k3s_channel: v1.34
    k3s_channel_url: https://update.example.com/channels
    token: a-long-random-string
    agent_token: another-long-random-string
    k3s_join_token_ttl: 1h
    api_endpoint: 192.0.2.10
    api_port: 6443
    cluster_context: shop
    use_external_database: false
    k3s_datastore_endpoint: null
    registries_config_yaml: { mirrors: { docker.io: { endpoint: ["https://registry.example.com"] } } }
    registry_files: []
    extra_service_envs: [GOMEMLIMIT=2GiB]
    extra_install_envs: { NO_PROXY: 192.0.2.0/24 }
    k3s_server_location: /data/k3s
    systemd_dir: /etc/systemd/system
    k3s_bin_dir: /usr/local/bin
    cluster_zone_label: topology.kubernetes.io/zone
    k3s_pod_security: { enforce: baseline, exempt_namespaces: [tools] }
    k3s_disable: [traefik]
    k3s_network_policy: true
    k3s_cloud_controller: true
    k3s_helm_controller: true
    k3s_kube_proxy: true
    cluster_upgrade_drain: always
    cluster_drain: { timeout: 60 }
    cluster_drain_timeout: 60
    k3s_upgrade_rollback: true
    k3s_upgrade_fetch: /tmp/upgrades
    cluster_agents_at_once: 1
    airgap_dir: null
    k3s_mirror: https://mirror.example.com/k3s
    k3s_snapshotter: overlayfs
    cluster_pause_image: registry.example.com/pause:3.6
    k3s_default_runtime: runc
    containerd_config_extra: '# nothing'
    containerd_config_template: null
    container_runtime_repository: null
    containerd_cni_bin_dir: /opt/cni/bin
    containerd_cni_conf_dir: /etc/cni/net.d
    cgroup_driver_drain: false
    docker_packages: [docker.io]
    containerd_packages: [containerd]
    crio_packages: [cri-o]
    nvidia_packages: [nvidia-container-toolkit]
    manage_firewall: true
    firewall_enable: false
    firewall_kind: ufw
    firewall_api_from: [198.51.100.0/24]
    firewall_node_ports_from: [any]
    firewall_web_from: [any]
    firewall_between_nodes: [179/tcp]
    cluster_manifests: [{ apiVersion: v1, kind: Namespace, metadata: { name: tools } }]
    cluster_charts: [{ name: cert-manager, repo: "https://charts.example.com", namespace: cert-manager }]
    cluster_namespaces: { shop: { pod_security: restricted, quota: { pods: "50" }, limits: { cpu: 500m } } }
    cluster_addons_timeout: 30
    k3s_network_policy_log: true
    k3s_etcdctl_version: v3.5.21
    k3s_etcdctl_mirror: https://mirror.example.com/etcd
    k3s_etcdctl_dir: null
    kubeconfig: /tmp/kubeconfig
    use_context: true
    backup_dir: /tmp/backups
    keep: 3
    with_tls: false
    sqlite: stop
    min_days: 10
    status_file: /tmp/status.json
    strict: true
    min_uptime: 60
    k3s_snapshot_timeout: 100
    k3s_health_timeout: 5
    k3s_stop_timeout: 60
    k3s_start_timeout: 200
    k3s_ready_timeout: 200
    cluster_reboot_timeout: 400
    k3s_spare_timeout: 30
    cluster_member_timeout: 100
    k3s_umount_timeout: 10
    k3s_reset_timeout: 500
    k3s_encryption_timeout: 500
    k3s_reset_keep: [logs]
    k3s_reset_also: [settings]
    k3s_reset_force: false
    k3s_rootless_user: debian
    k3s_rootless_args: --disable traefik
    k3s_rootless_environment: { K3S_ROOTLESS_MTU: "1400" }
    k3s_rootless_timeout: 200
    node_prep_modules: [overlay, br_netfilter]
    node_prep_sysctls: { fs.inotify.max_user_instances: 8192 }
    node_prep_cis: true
    node_prep_swap_off: true
    node_prep_reboot: false
    node_prep_reboot_timeout: 300
    node_prep_boot_file: /boot/cmdline.txt
    node_prep_selinux_repository: ""
    node_prep_packages: [htop]
    preflight_skip: [swap]
    preflight_server_memory_mb: 1000
    preflight_agent_memory_mb: 300
    preflight_disk_mb: 1000
    preflight_clock_skew_ms: 500
    preflight_swap: false
    preflight_connect_timeout: 2

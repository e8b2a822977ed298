# Three servers with etcd, so that any one of them may fail, and two kinds of agents.
#   tsplay -i inventories/ha.yaml playbooks/cluster.yaml
# yaml-language-server: $schema=.schemas/inventory.schema.json
k3s_cluster:
  children:
    # Use an odd number: 3 or 4 servers tolerate one failure, 5 tolerate two.
    server:
      hosts:
        "192.0.2.[11:13]":

    agent:
      children:
        general:
          hosts:
            "192.0.2.[21:23]":
        gpu:
          hosts:
            "192.0.2.[31:32]":
          vars:
            # A node registers with these. Later runs apply changes through the API.
            cluster_node_labels: { pool: gpu }
            cluster_node_taints: ["gpu=true:NoSchedule"]

  vars:
    ansible_user: debian
    ansible_become: true

    k3s_version: v1.37.4+k3s1
    cluster_context: k3s-ha

    # The API address for nodes and users. It should survive the loss of a server, so use a load balancer or a
    # virtual address. Defaults to the first server.
    api_endpoint: 192.0.2.10
    # api_port: 6443

    # Host variable for the address that other nodes use, if it differs from the SSH address:
    # cluster_node_ip: 10.0.0.11

    # Any k3s option, in the format of its config.yaml. These override the settings that tsplay generates.
    server_config_yaml: |
      etcd-snapshot-retention: 10
    agent_config_yaml: |
      kubelet-arg:
        - max-pods=200

    # Private registries, in the format of k3s's registries.yaml. The file is readable by root only.
    # registries_config_yaml: |
    #   mirrors:
    #     docker.io:
    #       endpoint: ["https://registry.example.com"]

    # If ufw is active, the cluster ports are open to the nodes only. Allow other clients of the API here:
    # firewall_api_from: [198.51.100.0/24]
    # manage_firewall: false

    # k3s (the embedded containerd), docker or containerd (the OS package). Can be set per host or group.
    # container_runtime: k3s

    # Disable bundled components and features of k3s.
    # k3s_disable: [traefik, servicelb]
    # k3s_network_policy: false

    # Each agent gets a join token of its own, which is valid until its node is removed. It can expire instead.
    # k3s_join_token_ttl: 1h

    # Upgrade settings: whether to drain nodes (auto: if the minor version changes), how many agents to upgrade at once,
    # and whether to roll back a node that fails to start.
    # cluster_upgrade_drain: auto
    # cluster_agents_at_once: 25%
    # k3s_upgrade_rollback: false

    # extra_server_args: --kube-apiserver-arg audit-log-maxage=30
    # extra_agent_args: --node-label zone=a
    # extra_service_envs: ["GOMEMLIMIT=2GiB"]
    # extra_manifests: [manifests/storage.yaml]
    # user_kubectl: false
    # k3s_server_location: /data/k3s

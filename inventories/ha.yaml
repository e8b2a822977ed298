# Three servers with etcd, so that any one of them may fail, and two kinds of agents.
#   tsplay -i inventories/ha.yaml playbooks/cluster.yaml
# yaml-language-server: $schema=.schemas/inventory.schema.json
k3s_cluster:
  children:
    # An odd number: 3 survive one failure, 5 survive two, and 4 no more than 3.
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
            # A node registers with these, and a later run brings changes through the API.
            cluster_node_labels: { pool: gpu }
            cluster_node_taints: ["gpu=true:NoSchedule"]

  vars:
    ansible_user: debian
    ansible_become: true

    k3s_version: v1.34.2+k3s1
    cluster_context: k3s-ha

    # Where the nodes and you reach the API: an address that outlives any one server, such as a load balancer or a
    # virtual address. Without it, the first server.
    api_endpoint: 192.0.2.10
    # api_port: 6443

    # Where the nodes reach each other, if not at the address that you log in to. A host variable:
    # cluster_node_ip: 10.0.0.11

    # Anything that k3s knows, as in its own config.yaml. It wins over what tsplay would write.
    server_config_yaml: |
      secrets-encryption: true
      etcd-snapshot-retention: 10
    agent_config_yaml: |
      kubelet-arg:
        - max-pods=200

    # Private registries, as in k3s's own registries.yaml. The file is readable by root only.
    # registries_config_yaml: |
    #   mirrors:
    #     docker.io:
    #       endpoint: ["https://registry.example.com"]

    # Where ufw is active, the nodes' ports are opened to the nodes. Who else may reach the API?
    # firewall_api_from: [198.51.100.0/24]
    # manage_firewall: false

    # k3s (its own containerd), docker or containerd (the distribution's). Of one host, a group or all.
    # container_runtime: k3s

    # What k3s shall not bring along, and what it shall not do.
    # k3s_disable: [traefik, servicelb]
    # k3s_network_policy: false

    # A secret of its own for agents; and tokens for their joins that expire.
    # agent_token: another-long-random-string
    # k3s_join_token_ttl: 1h

    # An upgrade: whether pods leave a node (auto: when the minor changes), how many agents at once, and whether a node
    # that does not come up gets its old release back.
    # cluster_upgrade_drain: auto
    # cluster_agents_at_once: 25%
    # k3s_upgrade_rollback: false

    # extra_server_args: --kube-apiserver-arg audit-log-maxage=30
    # extra_agent_args: --node-label zone=a
    # extra_service_envs: ["GOMEMLIMIT=2GiB"]
    # extra_manifests: [manifests/storage.yaml]
    # user_kubectl: false
    # k3s_server_location: /data/k3s

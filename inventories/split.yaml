# Split server roles: three servers run etcd, two serve the API, and none runs pods. The agents are in three zones.
#   tsplay -i inventories/split.yaml playbooks/cluster.yaml
# yaml-language-server: $schema=.schemas/inventory.schema.json
k3s_cluster:
  children:
    server:
      children:
        keepers:
          hosts:
            "192.0.2.[11:13]":
          vars:
            k3s_server_role: etcd
        front:
          hosts:
            "192.0.2.[14:15]":
          vars:
            k3s_server_role: control-plane
      vars:
        # These servers run no pods and do not register as nodes, so kubectl shows only the agents.
        k3s_agentless: true

    agent:
      children:
        zone_a: { hosts: { "192.0.2.[21:25]": }, vars: { cluster_node_labels: { topology.kubernetes.io/zone: a } } }
        zone_b: { hosts: { "192.0.2.[31:35]": }, vars: { cluster_node_labels: { topology.kubernetes.io/zone: b } } }
        zone_c: { hosts: { "192.0.2.[41:45]": }, vars: { cluster_node_labels: { topology.kubernetes.io/zone: c } } }

  vars:
    ansible_user: debian
    ansible_become: true
    k3s_version: v1.37.4+k3s1
    cluster_context: k3s-split

    # A load balancer in front of the control-plane servers.
    api_endpoint: 192.0.2.10

    # Rolling changes handle one zone at a time, and at most this many agents at once.
    cluster_agents_at_once: 5

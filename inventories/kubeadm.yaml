# Upstream Kubernetes, installed with kubeadm: three servers that share one address, and agents. See docs/kubeadm.md.
#   tsplay -i inventories/kubeadm.yaml playbooks/cluster.yaml
# yaml-language-server: $schema=.schemas/inventory.schema.json
kubernetes:
  children:
    server:
      hosts:
        "192.0.2.[11:13]":
    agent:
      hosts:
        "192.0.2.[21:23]":

  vars:
    ansible_user: debian
    ansible_become: true

    distribution: kubeadm
    kubeadm_version: v1.37.2
    cluster_context: kubeadm-ha

    # A free address in the subnet of the servers. The API listens on port 8443. The address cannot be changed later.
    api_vip: 192.0.2.10

    # flannel, calico, bridge (routes, for nodes in one subnet), or none with your own manifests or charts.
    kubeadm_pod_network: flannel

    # kubeadm_cluster_config:
    #   apiServer: { extraArgs: { event-ttl: 2h } }
    # kubeadm_kubelet_config: { maxPods: 200 }

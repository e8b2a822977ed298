- name: Gather facts for the firewall rules
  setup: { gather_timeout: <%= cluster_facts_timeout %> }
  when: kube_own_facts === null

- include_role: { name: firewall }
  vars:
    firewall_cluster: <%= kubeadmEtcdFirewall(kubeadm_etcd_addresses, kubeadm_servers, hostvars) %>
    firewall_unknown_peers: []
    firewall_is_node: false

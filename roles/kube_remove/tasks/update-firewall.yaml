# Runs on the cluster's nodes, to allow the joining nodes and block the removed ones.
- name: Gather facts for the firewall rules
  setup: { gather_timeout: <%= cluster_facts_timeout %> }

- import_role: { name: firewall }
  vars:
    firewall_closes_more: false
    firewall_nodes: <%= kube_node_hosts %>
    firewall_gone: >-
      <%= kube_removed_nodes.flatMap(node => [...node.addresses, ...(node.host === null ? [] : [hostvars[node.host].ansible_host ?? node.host])]) %>

- include_role: { name: api_vip }
  vars: { api_vip_nodes: <%= kube_node_hosts %> }
  when: kube_balancers.includes(inventory_hostname)

# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Updates the pod routes after nodes have joined or left.
  tsplay_version: 0.10.0-dev

- name: Update the pod network
  hosts: <%= kubeadm_routed_hosts.filter(host => kubeadm_nodes.includes(host)) %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  gather_subset: [min, kubeadm]
  vars: { kubeadm_selected: <%= kube_joining %> }
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: addons/network }

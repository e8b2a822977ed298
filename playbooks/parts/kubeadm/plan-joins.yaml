# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Checks and plans the hosts that join.
  tsplay_version: 0.10.0-dev

- name: Plan the joins
  hosts: <%= kube_checked_nodes.filter(host => kubeadm_nodes.includes(host)) %>
  become: true
  gather_facts: false
  vars: { kubeadm_mode: scale, kubeadm_selected: <%= kube_joining %> }
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_cluster, tasks_from: check-inventory }

    - include_role: { name: kubeadm_node, tasks_from: install/offered }

    - include_role: { name: kubeadm_cluster, tasks_from: plan }

# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Checks the inventory before any host is contacted.
  tsplay_version: 0.10.0-dev

- name: Check the inventory
  hosts: <%= kubeadm_hosts %>
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_cluster, tasks_from: check-inventory }

    - include_role: { name: kubeadm_node, tasks_from: install/offered }

    - include_role: { name: kube_node, tasks_from: check }

# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Tests the nodes and the network from a reachable server.
  tsplay_version: 0.10.0-dev

- name: Test the cluster
  hosts: <%= kubeadm_servers %>
  become: true
  gather_facts: false
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kube_cluster, tasks_from: survey/require-answer }

    - include_role: { name: kube_verify }
      when: inventory_hostname === kubeadm_api_host

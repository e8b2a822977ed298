# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Applies the labels, taints and addons of the inventory.
  tsplay_version: 0.9.0-dev

- name: Apply the addons
  hosts: <%= k3s_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  roles: [k3s_cluster]
  tasks:
    - include_role: { name: kube_cluster, tasks_from: survey/require-answer }

    - include_role: { name: kube_node }
      vars: { kube_nodes_are_current: true }

    - include_role: { name: kube_addons }

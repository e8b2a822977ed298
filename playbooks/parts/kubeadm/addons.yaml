# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Applies the labels, taints and addons of the inventory.
  tsplay_version: 0.9.0-dev

- name: Apply the addons
  hosts: <%= kubeadm_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  roles: [kube_cluster]
  vars: { kube_checks: [ready, dns] }
  tasks:
    - include_role: { name: kubeadm_cluster, tasks_from: require-adopted }

    - include_role: { name: kube_cluster, tasks_from: survey/require-answer }

    - import_role: { name: kube_plan, tasks_from: checks }

    - include_role: { name: kubeadm_node, tasks_from: addons }
      vars: { kubeadm_prunes: true }

    - import_role: { name: kube_plan, tasks_from: checks/finish }

# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Applies the labels, taints and addons of the inventory.
  tsplay_version: 0.9.0-dev

- name: Apply the addons
  hosts: <%= kubeadm_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  roles: [kube_distribution]
  vars: { kube_checks: [ready, dns] }
  tasks:
    - include_role: { name: kubeadm_cluster, tasks_from: require-adopted }

    - include_role: { name: kube_survey, tasks_from: require-answer }

    - import_role: { name: kube_checks }

    - include_role: { name: kubeadm_addons }
      vars: { kubeadm_prunes: true }

    - import_role: { name: kube_checks, tasks_from: finish }

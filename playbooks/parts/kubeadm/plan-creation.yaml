# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Checks the hosts, the release and the settings of a new cluster. It changes nothing.
  tsplay_version: 0.10.0-dev

- name: Check the new cluster
  hosts: <%= kubeadm_hosts %>
  become: true
  gather_facts: false
  vars: { kubeadm_mode: cluster }
  any_errors_fatal: true
  roles: [kube_cluster, preflight]
  tasks:
    - include_role: { name: kubeadm_cluster, tasks_from: plan }

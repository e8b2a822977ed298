# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Upgrades the servers one at a time, then the agents in batches.
  tsplay_version: 0.9.0-dev

- import_playbook: prepare.yaml
  vars: { kubeadm_mode: upgrade }

- import_playbook: rollout.yaml

- name: Uncordon nodes that an interrupted run has drained
  hosts: <%= kubeadm_hosts %>
  become: true
  gather_facts: false
  roles: [kubeadm_cluster]
  tasks:
    - meta: end_host
      when: "!kubeadm_is_joined"

    - include_role: { name: kube_node }

# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Refuses a kubeadm cluster in the playbooks that only k3s has.
  tsplay_version: 0.10.0-dev

- name: Check the distribution
  hosts: <%= kubeadm_hosts %>
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - name: Refuse a kubeadm cluster
      fail:
        code: unsupported
        msg: this playbook is only for k3s. Nothing was changed
        remedies:
          - { text: "With kubeadm, start stopped nodes", command: cluster }
          - { text: Or take a snapshot, command: backup }
      run_once: true

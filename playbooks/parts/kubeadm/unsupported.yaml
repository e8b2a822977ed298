# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Refuses a kubeadm cluster in the playbooks that only k3s has.

- name: Check the distribution
  hosts: <%= kubeadm_hosts %>
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - name: Refuse a kubeadm cluster
      fail:
        msg: this playbook is only for k3s. With kubeadm, cluster.yaml starts stopped nodes, and backup.yaml takes snapshots. Nothing was changed
      run_once: true

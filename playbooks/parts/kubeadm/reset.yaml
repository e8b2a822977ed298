# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Removes the cluster from its hosts, after reset.yaml has asked for confirmation.
  tsplay_version: 0.10.0-dev

- name: Gather facts
  hosts: <%= kubeadm_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  any_errors_fatal: true
  roles: [kubeadm_cluster]

- name: Check that the etcd hosts are safe to reset
  hosts: <%= kubeadm_etcd_users %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_etcd, tasks_from: plan }
      vars: { kubeadm_etcd_mode: reset }

- name: Fetch the newest default backup
  hosts: <%= kubeadm_hosts %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_backup, tasks_from: before-reset }

- name: Remove Kubernetes
  hosts: <%= kubeadm_hosts %>
  become: true
  gather_facts: false
  roles: [kubeadm_cluster]
  tasks:
    - import_role: { name: kubeadm_cluster, tasks_from: steps/wipe }

- name: Remove etcd from its hosts
  hosts: <%= kubeadm_etcd_users %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_etcd, tasks_from: wipe }

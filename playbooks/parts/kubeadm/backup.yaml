# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Copies a snapshot and the configuration to your machine.
  tsplay_version: 0.10.0-dev

- name: Defragment the etcd hosts
  hosts: "<%= toBool(vars.defragment ?? hostvars[kubeadm_servers[0]]?.defragment ?? false) ? kubeadm_etcd_hosts : [] %>"
  serial: 1
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_etcd, tasks_from: defragment }

- name: Back up the cluster
  hosts: <%= kubeadm_servers %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kube_cluster, tasks_from: survey/require-answer }

    - include_role: { name: kubeadm_backup }
      when: inventory_hostname === kubeadm_api_host

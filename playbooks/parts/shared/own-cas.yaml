# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Checks cluster_ca_dir before any host is contacted, and then the CAs of the servers.
  tsplay_version: 0.10.0-dev

- name: Check the custom CAs
  hosts: "<%= kube_has_own_cas ? kube_servers : [] %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_cluster]
  tasks:
    - include_role: { name: kube_cluster, tasks_from: ca/check }

    - include_role: { name: kube_cluster, tasks_from: ca/compare }

# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Keeps the ingress restricted after a restore.
  tsplay_version: 0.10.0-dev

- name: Restrict the restored ingress
  hosts: <%= kubeRestrictedHosts(groups.all, hostvars) %>
  become: true
  gather_facts: false
  roles: [kube_cluster]
  tasks:
    - include_role: { name: kube_cluster, tasks_from: survey/api }

    - import_role: { name: firewall, tasks_from: after-restore }

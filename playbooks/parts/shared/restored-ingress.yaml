# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Keeps the ingress restricted after a restore.
  tsplay_version: 0.9.0-dev

- name: Restrict the restored ingress
  hosts: <%= kubeRestrictedHosts(groups.all, hostvars) %>
  become: true
  gather_facts: false
  roles: [kube_distribution]
  tasks:
    - include_role: { name: kube_survey, tasks_from: api }

    - import_role: { name: firewall, tasks_from: after-restore }

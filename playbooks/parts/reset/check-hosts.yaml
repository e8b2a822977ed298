# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Finds before the wipe what an installation would otherwise find only when it runs.
  tsplay_version: 0.10.0-dev

- name: Check that the hosts can be installed again
  hosts: <%= kube_returning_hosts %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_cluster]
  tasks:
    - include_role: { name: k3s_service, tasks_from: check-return }
      when: kube_distribution === 'k3s'

    - include_role: { name: kubeadm_node, tasks_from: install/check-return }
      when: kube_distribution === 'kubeadm'

    - include_role: { name: firewall, tasks_from: check-return }

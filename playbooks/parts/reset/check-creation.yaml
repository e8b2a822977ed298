# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Runs the refusals of a new cluster, before the old one is removed. It changes nothing.
  tsplay_version: 0.10.0-dev
  pass: check

- import_playbook: ../shared/kubespray.yaml

- import_playbook: ../<%= kube_distribution %>/check.yaml

# The new cluster has no record of spare hosts, so all hosts must answer.
- name: Assume that the hosts are empty
  hosts: <%= kube_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  any_errors_fatal: true
  roles: [kube_cluster]
  tasks:
    - name: Refuse to rebuild a part of the cluster
      fail:
        code: limit
        msg: a new cluster needs all its hosts. Nothing was changed
        remedies:
          - To reset nodes and join them again, name them
          - { text: To rebuild the whole cluster, repeat: true, limit: null }
      run_once: true
      when: Boolean(vars.ansible_limit)

    - include_role: { name: kube_cluster, tasks_from: ca/check }
      when: kube_has_own_cas

    - import_role: { name: kube_cluster, tasks_from: ownership }

    - include_role: { name: kube_cluster, tasks_from: address }
      when: kubeHasOpenAddresses(kube_nodes, hostvars)

    - import_role: { name: kube_remove, tasks_from: reset/assume }

    - include_role: { name: kube_plan, tasks_from: members/spare }
      when: kube_declared_sizes.length > 0

- import_playbook: ../<%= kube_distribution %>/plan-creation.yaml

- import_playbook: check-hosts.yaml
  vars: { kube_returning_hosts: <%= kube_nodes %> }

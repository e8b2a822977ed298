# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Checks the options before any host is contacted.
  tsplay_version: 0.10.0-dev

- name: Check the options
  hosts: <%= kube_hosts %>
  gather_facts: false
  any_errors_fatal: true
  vars_prompt:
    - name: node
      prompt: Name of the node to remove
      private: false
      when: kube_operation.removes === 'named' && kube_operation.reset !== 'restore' && vars.node === undefined
  roles: [kube_cluster]
  tasks:
    - name: Store the names of the nodes
      set_fact: { kube_requested_names: <%= kubeNodeNames(vars.node) %> }
      when: kube_operation.removes === 'named'

    - import_role: { name: kube_plan, tasks_from: members/check }
      when: kube_operation.removes !== 'named'

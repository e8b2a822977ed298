# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Labels and checks the nodes.
  tsplay_version: 0.9.0-dev

# Includes existing nodes, because an interrupted run may have joined them without setting their labels.
- name: Set the reserved node labels, and check the pod network
  hosts: <%= kube_future_nodes %>
  become: true
  gather_facts: false
  # Only the joining hosts have the plan of the joins.
  vars: { kube_joined: <%= kube_joining %>, kube_checks: [ready, network] }
  tasks:
    - import_role: { name: kube_scale, tasks_from: labels }

    - import_role: { name: kube_checks }

    - import_role: { name: kube_checks, tasks_from: wait }

    - include_role: { name: kube_network_check }
      when: kube_checks_network

    - import_role: { name: kube_checks, tasks_from: finish }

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
    - import_role: { name: kube_remove, tasks_from: scale/labels }

    - import_role: { name: kube_plan, tasks_from: checks }

    - import_role: { name: kube_plan, tasks_from: checks/wait }

    - include_role: { name: kube_verify, tasks_from: network }
      when: kube_checks_network

    - import_role: { name: kube_plan, tasks_from: checks/finish }

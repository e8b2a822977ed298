# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Ends the back-off of the packaged pods on the nodes that this run has started.
  tsplay_version: 0.9.0-dev

- name: Start the first pods of new nodes
  hosts: <%= k3sNewNodes(k3s_nodes, hostvars) %>
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: k3s_service, tasks_from: wake-pods }

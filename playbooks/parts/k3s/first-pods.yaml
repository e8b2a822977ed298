# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Starts the packaged pods of the nodes that have joined a running cluster.
  tsplay_version: 0.10.0-dev

- name: Start the first pods of new nodes
  hosts: <%= k3sNewNodes(groups.all, hostvars) %>
  become: true
  gather_facts: false
  roles: [kube_cluster]
  tasks:
    - include_role: { name: k3s_service, tasks_from: wake-pods }
      when: "!kubeCreatesCluster(vars.kube_plan)"

# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Checks and prepares the hosts. No running node is restarted.
  tsplay_version: 0.9.0-dev

- name: Prepare the nodes
  hosts: <%= k3s_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  any_errors_fatal: true
  vars: { cgroup_driver_postpones: true }
  pre_tasks:
    - include_role: { name: k3s_service, tasks_from: binary/files }
      when: airgap_dir !== null && k3s_version !== null
  roles: [preflight, k3s_upgrade, node_prep, container_runtime, cgroup_driver, firewall]
  tasks:
    - import_role: { name: k3s_service, tasks_from: binary }
      vars: { tsplay_topic: release }

    - include_role: { name: k3s_cluster, tasks_from: check-keys }
      when: k3s_new_keys.length > 0

    - name: Refuse to start the servers during a restore
      kube_refuse: { problems: "<%= kubeOldDataProblems(kube_state, k3s_servers) %>" }
      when: kube_is_server && k3s_majority_stopped

    - include_role: { name: k3s_cluster, tasks_from: start-together }
      when: kube_is_server && k3s_majority_stopped

    - include_role: { name: k3s_service, tasks_from: binary/unpack }
      when: k3s_starts_early

    - name: Select the nodes of a new cluster
      group_by: { key: k3s_new_cluster }
      when: k3s_starts_early

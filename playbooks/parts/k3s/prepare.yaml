# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Checks and prepares the hosts, and copies the release. No running node is restarted.
  tsplay_version: 0.10.0-dev

- name: Find the hosts with k3s installed
  hosts: "<%= kube_operation.changes === 'version' ? k3s_hosts : [] %>"
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  any_errors_fatal: true
  roles: [k3s_cluster]
  tasks:
    - include_role: { name: k3s_upgrade, tasks_from: no-node }
      when: [kube_operation.changes === 'version', facts.k3s.role === null || (!kube_is_server && k3s_is_unregistered)]

- name: Prepare the nodes
  hosts: <%= k3s_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  any_errors_fatal: true
  vars: { cgroup_driver_postpones: true, k3s_adds_needed_settings: <%= kube_operation.changes === 'version' %> }
  pre_tasks:
    - import_role: { name: k3s_upgrade, tasks_from: require-release }
      when: &version kube_operation.changes === 'version'

    - include_role: { name: k3s_service, tasks_from: binary/files }
      when: [&all kube_operation.changes === 'all', airgap_dir !== null && k3s_version !== null]
  roles:
    - { role: preflight, when: *all }
    - k3s_upgrade
    - { role: node_prep, when: *all }
    - { role: container_runtime, when: *all }
    - { role: cgroup_driver, when: *all }
    - { role: firewall, when: *all }
  tasks:
    - import_role: { name: k3s_service, tasks_from: binary }
      vars: { tsplay_topic: release, k3s_starts_next: <%= k3s_is_first_server || !k3s_starts_early %> }

    - include_role: { name: k3s_upgrade, tasks_from: settings }
      when: [*version, vars.k3s_needed_kubelet_args?.length > 0]

    - include_role: { name: k3s_cluster, tasks_from: check-keys }
      when: [*all, k3s_new_keys.length > 0]

    - name: Refuse to start the servers during a restore
      kube_refuse: { problems: "<%= kubeOldDataProblems(kube_state, k3s_servers) %>" }
      when: [*all, kube_is_server && k3s_majority_stopped]

    - include_role: { name: k3s_cluster, tasks_from: start-together }
      when: [*all, kube_is_server && k3s_majority_stopped]

    # These have time while the first server starts.
    - include_role: { name: k3s_service, tasks_from: binary/unpack }
      when: [*all, k3s_starts_early && !k3s_is_first_server]

    - name: Select the nodes of a new cluster
      group_by: { key: k3s_new_cluster }
      when: [*all, k3s_starts_early]

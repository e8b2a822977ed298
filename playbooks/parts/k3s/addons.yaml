# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Applies the labels, taints and addons of the inventory. After changes of nodes, it also checks them.
  tsplay_version: 0.10.0-dev

- name: Update labels, taints and addons
  hosts: <%= k3s_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  roles: [k3s_cluster]
  vars:
    kube_checks: [ready, network]
    kube_awaited_plugin: true
    k3s_checks_network_early: <%= k3sChecksNetworkEarly(kubeCreatesCluster(vars.kube_plan), k3s_server_settings, kubeRestrictedHosts(ansible_play_hosts_all, hostvars)) %>
  tasks:
    - include_role: { name: kube_cluster, tasks_from: survey/require-answer }
      when: kube_operation.changes === 'none'

    - import_role: { name: kube_node }
      vars: { kube_nodes_are_current: "<%= ansible_check_mode || !kubeHasSteps(vars.kube_plan ?? {}) %>" }

    - import_role: { name: kube_plan, tasks_from: checks }
      when: &all kube_operation.changes === 'all'

    - include_role: { name: kube_addons, tasks_from: traefik/hand-over }
      when: [*all, inventory_hostname === k3s_manifest_host && !ansible_check_mode]

    - include_role: { name: k3s_service, tasks_from: first-pods }
      vars:
        k3s_awaited_charts: "<%= k3s_checks_network_early ? k3sHelmController(k3s_helm_controller, k3s_disabled, k3s_server_settings, k3s_release).charts : [] %>"
      when: [*all, "k3sNewNodes(ansible_play_hosts, hostvars).length > 0"]

    - include_role: { name: kube_addons, tasks_from: asked }
      when: *all

    - include_role: { name: kube_addons }
      when: kube_operation.changes === 'none'

    - include_role: { name: kube_addons, tasks_from: traefik/result }
      when:
        - *all
        - inventory_hostname === ansible_play_hosts[0] && !ansible_check_mode

    - include_role: { name: k3s_cluster, tasks_from: network-plugin }
      when:
        - *all
        - k3s_server_settings['flannel-backend'] === 'none' && !ansible_check_mode

    - import_role: { name: firewall, tasks_from: after-addons }
      when: *all

    - include_role: { name: kube_cluster, tasks_from: skip/unmark }
      when:
        - *all
        - kube_known_node?.labels?.['tsplay.dev/skipped'] !== undefined

    - import_role: { name: kube_plan, tasks_from: checks/wait }
      when: *all

    - include_role: { name: kube_verify, tasks_from: network }
      when: [*all, kube_checks_network && !k3s_checks_network_early]

    - import_role: { name: kube_plan, tasks_from: checks/finish }
      when: *all

    - include_role: { name: kube_plan, tasks_from: access }
      when: [*all, k3s_is_first_server && facts.k3s.role === null && !ansible_check_mode]

# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Starts the nodes, and restarts those whose configuration or binary has changed.
  tsplay_version: 0.9.0-dev

- name: Plan the changes
  hosts: <%= k3s_hosts %>
  become: true
  any_errors_fatal: true
  tasks:
    - include_role: { name: k3s_server, tasks_from: compare }
      when: kube_is_server

    - include_role: { name: k3s_agent, tasks_from: compare }
      when: "!kube_is_server"

    - include_role: { name: kube_addons, tasks_from: traefik }
      when: inventory_hostname === ansible_play_hosts[0]

    - import_role: { name: k3s_upgrade, tasks_from: plan }

    # An external database may have a cluster already.
    - include_role: { name: k3s_server, tasks_from: new-cluster }
      when: inventory_hostname === k3s_manifest_host && hostvars[k3s_first_server].k3s_due?.change.action === 'create' && !k3s_external_database

# A new cluster starts in parallel once its first server is up; etcd admits one member at a time. Later plays wait for each node.
# The starts of servers are staggered: of two simultaneous requests to join, etcd drops one, and k3s repeats it only after 20 s.
- name: Start the servers of a new cluster
  hosts: <%= k3s_early_servers %>
  become: true
  serial: 1
  any_errors_fatal: true
  roles: [{ role: k3s_server, vars: { k3s_start_only: true } }]

- name: Start the agents of a new cluster
  hosts: <%= k3s_early_agents %>
  become: true
  any_errors_fatal: true
  roles: [{ role: k3s_agent, vars: { k3s_start_only: true } }]

- name: Save the data before an upgrade
  vars: { kube_phase: k3s-snapshot }
  hosts: <%= kube_phase_hosts %>
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_upgrade, tasks_from: save }

# Every node has a turn in these two phases. With fixed hosts, the variables of the roles are checked before connecting.
- name: Install the servers, one at a time
  vars: { kube_phase: k3s-servers }
  hosts: <%= k3s_servers %>
  serial: <%= kube_phase_batches %>
  become: true
  any_errors_fatal: true
  roles: [k3s_server]

- name: Install the agents in batches
  vars: { kube_phase: k3s-agents }
  hosts: <%= k3s_agents %>
  serial: <%= kube_phase_batches %>
  become: true
  any_errors_fatal: true
  roles: [k3s_agent]

- name: Update labels, taints and addons
  hosts: <%= k3s_hosts %>
  become: true
  roles: [k3s_cluster]
  vars:
    kube_checks: [ready, network]
    kube_awaited_plugin: true
    k3s_checks_network_early: <%= k3sChecksNetworkEarly(kubeCreatesCluster(kube_plan), k3s_server_settings, kubeRestrictedHosts(ansible_play_hosts_all, hostvars)) %>
  tasks:
    - import_role: { name: kube_node }
      vars: { kube_nodes_are_current: <%= !kubeHasSteps(kube_plan) %> }

    - import_role: { name: kube_plan, tasks_from: checks }

    - include_role: { name: kube_addons, tasks_from: traefik/hand-over }
      when: inventory_hostname === k3s_manifest_host && !ansible_check_mode

    - include_role: { name: kube_verify, tasks_from: network }
      when: kube_checks_network && k3s_checks_network_early

    - include_role: { name: kube_addons, tasks_from: asked }

    - include_role: { name: kube_addons, tasks_from: traefik/result }
      when: inventory_hostname === ansible_play_hosts[0] && !ansible_check_mode

    - include_role: { name: k3s_cluster, tasks_from: network-plugin }
      when: k3s_server_settings['flannel-backend'] === 'none' && !ansible_check_mode

    - import_role: { name: firewall, tasks_from: after-addons }

    - include_role: { name: kube_cluster, tasks_from: skip/unmark }
      when: kube_known_node?.labels?.['tsplay.dev/skipped'] !== undefined

    - import_role: { name: kube_plan, tasks_from: checks/wait }

    - include_role: { name: kube_verify, tasks_from: network }
      when: kube_checks_network && !k3s_checks_network_early

    - import_role: { name: kube_plan, tasks_from: checks/finish }

    - include_role: { name: kube_plan, tasks_from: access }
      when: k3s_is_first_server && facts.k3s.role === null && !ansible_check_mode

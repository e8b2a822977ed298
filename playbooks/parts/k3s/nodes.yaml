# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Starts the nodes, and restarts those whose configuration or binary has changed.
  tsplay_version: 0.10.0-dev

# plan-joins.yaml has planned the hosts that only join.
- name: Plan the changes
  hosts: "<%= kube_operation.changes === 'joins' ? [] : k3s_hosts %>"
  become: true
  any_errors_fatal: true
  vars: { k3s_keeps_marks: <%= kube_operation.changes === 'version' %> }
  tasks:
    - include_role: { name: k3s_server, tasks_from: compare }
      when: [&all kube_operation.changes === 'all', kube_is_server]

    - include_role: { name: k3s_agent, tasks_from: compare }
      when: [*all, "!kube_is_server"]

    - import_role: { name: k3s_service, tasks_from: compare }
      vars: { k3s_keeps_files: true }
      when: kube_operation.changes === 'version'

    - include_role: { name: kube_addons, tasks_from: traefik }
      vars: { kube_traefik_applies: <%= kube_operation.addons %> }
      when: [kube_operation.changes !== 'joins', "inventory_hostname === ansible_play_hosts[0]"]

    - import_role: { name: k3s_upgrade, tasks_from: plan }

    # An external database may have a cluster already.
    - include_role: { name: k3s_server, tasks_from: new-cluster }
      when:
        - *all
        - inventory_hostname === k3s_manifest_host && hostvars[k3s_first_server].k3s_due?.change.action === 'create' && !k3s_external_database

- import_playbook: create.yaml
  when: *all

- import_playbook: ../shared/missing-volumes.yaml
  when: kube_operation.changes !== 'version'

- name: Save the data before an upgrade
  vars: { kube_phase: k3s-snapshot }
  hosts: <%= kube_phase_hosts %>
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_upgrade, tasks_from: save }

# If all may change, every node has a turn. With fixed hosts, the variables of the roles are checked before connecting.
- name: Install the servers, one at a time
  vars:
    kube_phase: k3s-servers
    k3s_leading_server: &leader "<%= kube_operation.changes === 'joins' ? vars.kube_membership.api_host : null %>"
  hosts: "<%= kube_operation.changes === 'all' ? k3s_servers : kube_phase_hosts %>"
  serial: <%= kube_phase_batches %>
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_server, tasks_from: &tasks "<%= kube_operation.changes === 'version' ? 'upgrade' : 'main' %>" }

- name: Wait for the controllers of the changed servers
  hosts: <%= kubeUnprovenServers(k3s_servers, hostvars).slice(0, 1) %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [k3s_cluster]
  tasks:
    - include_role: { name: kube_rolling, tasks_from: controllers }

- name: Install the agents in batches
  vars: { kube_phase: k3s-agents, k3s_leading_server: *leader }
  hosts: "<%= kube_operation.changes === 'all' ? k3s_agents : kube_phase_hosts %>"
  serial: <%= kube_phase_batches %>
  become: true
  # A host that fails to join does not stop the others.
  any_errors_fatal: <%= kube_operation.changes !== 'joins' %>
  tasks:
    - import_role: { name: k3s_agent, tasks_from: *tasks }

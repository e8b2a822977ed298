# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Upgrades the servers one at a time, then the agents in batches.
  tsplay_version: 0.9.0-dev

- name: Find the hosts with k3s installed
  hosts: <%= k3s_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  any_errors_fatal: true
  roles: [k3s_cluster]
  tasks:
    - include_role: { name: k3s_upgrade, tasks_from: not-installed }
      when: facts.k3s.role === null

- name: Check the upgrade and copy the release to every node
  hosts: <%= k3s_hosts %>
  become: true
  any_errors_fatal: true
  vars: { k3s_adds_needed_settings: true }
  pre_tasks:
    - name: Check that a release is given
      assert:
        code: wrong-setting
        that: (vars.k3s_version ?? vars.k3s_channel ?? null) !== null
        fail_msg: k3s_version is not set
        remedies:
          - { text: "Set the new version, or k3s_channel, in the inventory", lines: ["k3s_version: v1.37.2+k3s1"] }

    # Unlike other commands, an upgrade fails without its channel.
    - include_role: { name: k3s_cluster, tasks_from: channel }
      when: vars.k3s_channel_is_down === true
  roles: [k3s_upgrade]
  tasks:
    - import_role: { name: k3s_service, tasks_from: binary }
      vars: { tsplay_topic: release }

    - include_role: { name: k3s_upgrade, tasks_from: settings }
      when: vars.k3s_needed_kubelet_args?.length > 0

- name: Plan the changes
  hosts: <%= k3s_hosts %>
  become: true
  any_errors_fatal: true
  vars: { k3s_keeps_marks: true }
  tasks:
    - import_role: { name: k3s_service, tasks_from: compare }
      vars: { k3s_keeps_files: true }

    - include_role: { name: kube_addons, tasks_from: traefik }
      vars: { kube_traefik_applies: false }
      when: inventory_hostname === ansible_play_hosts[0]

    - import_role: { name: k3s_upgrade, tasks_from: plan }

- name: Save the data before an upgrade
  vars: { kube_phase: k3s-snapshot }
  hosts: <%= kube_phase_hosts %>
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_upgrade, tasks_from: save }

- name: Upgrade the servers, one at a time
  vars: { kube_phase: k3s-servers }
  hosts: <%= kube_phase_hosts %>
  serial: <%= kube_phase_batches %>
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_server, tasks_from: upgrade }

- name: Upgrade the agents in batches
  vars: { kube_phase: k3s-agents }
  hosts: <%= kube_phase_hosts %>
  serial: <%= kube_phase_batches %>
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_agent, tasks_from: upgrade }

- name: Uncordon nodes left cordoned by an interrupted upgrade
  hosts: <%= k3s_hosts %>
  become: true
  roles: [k3s_cluster]
  tasks:
    - include_role: { name: kube_node }
      vars: { kube_wanted_labels: {}, cluster_node_taints: null, kube_origin: null }

    - include_role: { name: kube_addons, tasks_from: traefik/result }
      vars: { kube_traefik_applies: false }
      when: inventory_hostname === ansible_play_hosts[0] && !ansible_check_mode

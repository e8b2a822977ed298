# Creates the cluster of an inventory, or changes it to match the inventory: its release and its configuration.
# A second run changes nothing. After an interruption, the same command continues.
# yaml-language-server: $schema=.schemas/playbook.schema.json
- name: Check the inventory
  hosts: <%= [vars.server_group ?? 'server', ...groups[vars.agent_group ?? 'agent'] ?? []] %>
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_cluster, tasks_from: check-inventory }

    - import_role: { name: k3s_binary, tasks_from: offered }
      vars: { k3s_release_asked: <%= k3s_version %> }
      when: airgap_dir !== null && k3s_version !== null

- name: Prepare the nodes
  hosts: <%= [vars.server_group ?? 'server', ...groups[vars.agent_group ?? 'agent'] ?? []] %>
  become: true
  gather_facts: true
  any_errors_fatal: true
  pre_tasks:
    - include_role: { name: k3s_binary, tasks_from: files }
      when: airgap_dir !== null && k3s_version !== null
  roles: [preflight, k3s_upgrade, node_prep, container_runtime, cgroup_driver, firewall, k3s_binary]
  tasks:
    - include_role: { name: k3s_cluster, tasks_from: start-together }
      when: k3s_is_server && k3s_majority_stopped

- import_playbook: rollout.yaml

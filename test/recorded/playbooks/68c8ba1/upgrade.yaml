# Brings every node of a cluster to another release, and leaves the rest of the hosts alone (cluster.yaml does both).
#   tsplay -i inventory.yaml upgrade.yaml -e k3s_version=v1.35.0+k3s1
# Servers first, one at a time; then agents, k3s_agents_at_once of them. What cannot work is refused before any host is
# touched; a run that failed or was cut is taken up where it ended. Before the first server, a snapshot and the token
# are kept in server/tsplay of the data folder.
- name: Refuse what cannot work, and bring the release to every node
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: true
  any_errors_fatal: true
  pre_tasks:
    - name: there is a release to go to
      assert:
        that: (vars.k3s_version ?? vars.k3s_channel ?? null) !== null
        fail_msg: "say which: -e k3s_version=v1.35.0+k3s1, or k3s_channel in the inventory"
  roles: [k3s_upgrade, k3s_binary]

- import_playbook: rollout.yaml

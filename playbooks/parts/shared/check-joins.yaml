# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Checks and plans the hosts that join. It changes nothing.
  tsplay_version: 0.10.0-dev

- name: Check the joining hosts
  hosts: <%= kube_checked_nodes %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  pre_tasks:
    - meta: end_host
      when: "!kube_joining.includes(inventory_hostname)"
  roles:
    # Compares the joining hosts with each other and with the reachable nodes. Other nodes are compared by name only.
    - role: preflight
      vars:
        k3s_nodes: <%= kube_future_nodes %>
        preflight_new_cluster: false
        preflight_is_admitted: <%= vars.kube_returns_as_it_is === true %>
        preflight_count: <%= kube_future_nodes.length + kube_membership.unlisted.length %>
        preflight_taken: <%= kube_removal.nodes.filter(node => !ansible_play_hosts.includes(node.host)).map(node => node.name) %>

- import_playbook: ../<%= kube_distribution %>/plan-joins.yaml

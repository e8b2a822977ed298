# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Checks, plans and prepares the hosts that join, while the other nodes stay as they are.
  tsplay_version: 0.9.0-dev

# The plan has grouped the hosts. kube_common/vars/main/main.yaml derives kube_joining, kube_staying and the other lists from the groups.
# This play only gathers facts. A host that does not answer fails here, and not in a later play that would stop the others too.
- name: Drop the unreachable hosts
  hosts: <%= [...kube_checked_nodes, ...kube_staying.filter(host => hostvars[host].kube_membership?.down?.includes(host))] %>
  become: true
  roles: [kube_cluster]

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
        preflight_count: <%= kube_future_nodes.length + kube_membership.unlisted.length %>
        preflight_taken: <%= kube_removal.nodes.filter(node => !ansible_play_hosts.includes(node.host)).map(node => node.name) %>

- import_playbook: ../<%= kube_distribution %>/plan-joins.yaml

- name: Prepare the joining hosts
  hosts: <%= kube_joining %>
  become: true
  gather_facts: false
  roles: [node_prep, container_runtime, cgroup_driver]

- name: Find leftovers on former nodes
  hosts: <%= kube_former_nodes %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_remove, tasks_from: find-leftovers }

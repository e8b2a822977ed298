# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Checks the hosts that join.
  tsplay_version: 0.9.0-dev

# The plan has grouped the hosts. kube_common/vars/main/main.yaml derives kube_joining, kube_staying and the other lists from the groups.
# This play only gathers facts. A host that does not answer fails here, and not in a later play that would stop the others too.
- name: Drop the unreachable hosts
  hosts: <%= [...kube_checked_nodes, ...kube_staying.filter(host => hostvars[host].kube_scale?.down?.includes(host))] %>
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
        preflight_count: <%= kube_future_nodes.length + kube_scale.unlisted.length %>
        preflight_taken: <%= kube_removal.nodes.filter(node => !ansible_play_hosts.includes(node.host)).map(node => node.name) %>

# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Checks, plans and prepares the hosts that join, while the other nodes stay as they are.
  tsplay_version: 0.10.0-dev

# The plan has grouped the hosts. kube_common/vars/main/main.yaml derives kube_joining, kube_staying and the other lists from the groups.
# This play only gathers facts. A host that does not answer fails here, and not in a later play that would stop the others too.
- name: Drop the unreachable hosts
  hosts: <%= [...kube_checked_nodes, ...kube_staying.filter(host => hostvars[host].kube_membership?.down?.includes(host))] %>
  become: true
  roles: [kube_cluster]

- import_playbook: check-joins.yaml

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

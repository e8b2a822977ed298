# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Adds and removes nodes, or resizes a pool of agents.
    Nodes that are Ready are not restarted. Without options, it adds new hosts and applies cluster_pool_sizes.
  listed: { Change nodes: 21 }
  examples:
    - tsplay scale --pool gpu --replicas 2
  options:
    pool: { type: str, value: GROUP, description: the group of agents to resize }
    replicas: { type: int, description: the number of nodes of the pool; the last hosts without volumes leave first }
    prune: { type: bool, abbreviates: true, description: also remove nodes that are not in the inventory }
    cluster_force_drain: { type: bool, flag: force-drain, formerly: force, description: continue if a drain fails or takes too long }
    force: { type: bool, flag: force-removal, description: 'also continue if the host of a working node is unreachable, or with a weakened etcd' }
    discard_settings: { type: bool, description: accept the loss of node settings that tsplay did not write }
    discard_volumes: { type: bool, description: accept the loss of the volumes on the nodes that leave }
    cluster_skip_unreachable: { type: bool, flag: skip-unreachable, description: continue without agents that do not respond }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- name: Check the options
  hosts: <%= kube_hosts %>
  gather_facts: false
  any_errors_fatal: true
  vars: &request
    cluster_scale_pool: <%= vars.pool ?? null %>
    cluster_scale_replicas: <%= vars.replicas ?? null %>
    cluster_scale_prune: <%= vars.prune ?? false %>
    # A copy of kube_remove from before 0.8.0 cannot force only the drain.
    cluster_remove_force: <%= toBool(vars.force ?? (vars.kube_forces_only_drain === undefined && (vars.cluster_force_drain ?? false))) %>
  tasks:
    - import_role: { name: kube_scale, tasks_from: check-pool }

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false, kube_refuses: servers }

- import_playbook: parts/shared/skip.yaml
  vars: { kube_skip_sizes: "<%= [...kube_declared_sizes, ...vars.replicas === undefined ? [] : [{ pool: vars.pool, size: vars.replicas }]] %>" }
  when: vars.kube_replacement === undefined

- name: Plan the change
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars: *request
  tasks:
    # surplusHosts in kube_remove/lib/pool-sizes.ts picks those that leave.
    - name: Choose the hosts that join and leave
      import_role: { name: kube_scale }

    - import_role: { name: kube_ownership, tasks_from: require }
      when: "['join', 'stay', 'leave'].includes(kube_scale.action[inventory_hostname])"

    - import_role: { name: kube_remove, tasks_from: plan }
      vars: { cluster_remove_names: <%= kube_scale_removals %> }

    - import_role: { name: kube_remove, tasks_from: group-hosts }

# The plan has grouped the hosts. kube_cluster/vars/main/main.yaml derives kube_joining, kube_staying and the other lists from the groups.
# This play only gathers facts. A host that does not answer fails here, and not in a later play that would stop the others too.
- name: Drop the unreachable hosts
  hosts: <%= [...kube_checked_nodes, ...kube_staying.filter(host => hostvars[host].kube_scale?.down?.includes(host))] %>
  become: true
  roles: [kube_distribution]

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

- import_playbook: parts/<%= kube_distribution %>/scale-plan.yaml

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
    - import_role: { name: kube_scale, tasks_from: find-leftovers }

- import_playbook: parts/shared/leave.yaml
  vars: *request

- import_playbook: parts/<%= kube_distribution %>/scale-join.yaml

# Includes existing nodes, because an interrupted run may have joined them without setting their labels.
- name: Set the reserved node labels, and check the pod network
  hosts: <%= kube_future_nodes %>
  become: true
  gather_facts: false
  # Only the joining hosts have the plan of the joins.
  vars: { kube_joined: <%= kube_joining %>, kube_checks: [ready, network] }
  tasks:
    - import_role: { name: kube_scale, tasks_from: labels }

    - import_role: { name: kube_checks }

    - import_role: { name: kube_checks, tasks_from: wait }

    - include_role: { name: kube_network_check }
      when: kube_checks_network

    - import_role: { name: kube_checks, tasks_from: finish }

- name: Show the result
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: false
  vars: *request
  tasks:
    - import_role: { name: kube_remove, tasks_from: query-nodes }
    - import_role: { name: kube_scale, tasks_from: report }
    - import_role: { name: kube_remove, tasks_from: check-removed }

- import_playbook: parts/shared/dns.yaml

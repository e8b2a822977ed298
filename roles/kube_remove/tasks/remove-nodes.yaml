- name: Name the step
  set_fact: { tsplay_step: "<%= ['leave', ...kube_removal.leave.map(node => node.name)] %>" }
  run_once: true

- name: Prepare the hosts for removal
  any_errors_fatal: true
  block:
    - include_tasks: await-successors.yaml
      when: kube_remove_successors.length > 0

    - include_role: { name: kube_node, tasks_from: before }
      vars: { cluster_node_action: remove }
      when: cluster_before_node !== null && kube_leaving_host_reachable

# A server is stopped before its etcd member is removed, so that it cannot rejoin. If a removal fails, the node is restored.
- name: Remove the nodes
  vars: { tsplay_topic: step }
  block:
    # All nodes are cordoned first, so that evicted pods do not move to the next one. If this run is killed, their label
    # lets a later run undo that. `own` leaves out the nodes that someone else has cordoned.
    - name: Cordon the nodes
      kube_cordon: { nodes: <%= kube_removal_cordons.own %>, reason: removal, kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
      delegate_to: <%= kube_removal.api_host %>
      run_once: true
      when: kube_removal_cordons.own.length > 0

    # This comes before any eviction, because a pod with a volume can start nowhere else.
    - name: Move the volumes
      kube_volume_move: "<%= { ...kube_volume_access, ...kube_moving } %>"
      vars:
        kube_moving:
          sites: <%= kubeSites(kube_spec, kube_state, kube_successor_hosts) %>
          leaving: <%= kube_removal.leave.map(node => node.name) %>
          nodes: <%= kube_removal_drains %>
          discards: <%= kube_discards %>
          force: <%= kube_passes_drain %>
      delegate_to: <%= kube_removal.api_host %>
      run_once: true
      when: "!ansible_check_mode && (kube_moving_volumes.length > 0 || kubeAreMoving(kube_removal.leave))"
      register: kube_volumes_moved

    - name: Show where the volumes are
      debug: { msg: <%= kube_volumes_moved.moved %> }
      run_once: true
      when: kube_volumes_moved.moved?.length > 0

    - name: Move the pods that need a replacement first
      kube_vacate:
        nodes: <%= kube_removal_drains.filter(node => !node.isStopped) %>
        batch: <%= kube_removal.leave.map(node => node.name) %>
        only_api: <%= kube_api_servers.length === 1 %>
        removal: true
        force: <%= kube_passes_drain %>
        distribution: <%= kube_distribution %>
        wait: <%= cluster_workload_timeout %>
        kubectl: <%= kube_kubectl %>
        timeout: <%= 60 * cluster_timeout_factor %>
      delegate_to: <%= kube_removal.api_host %>
      run_once: true
      when: "!ansible_check_mode && cluster_workload_timeout > 0 && kube_removal_drains.length > 0"
      register: kube_removal_vacated

    # Runs `kubectl drain` on a server: see roles/lib/kubernetes/node-plan.ts.
    - name: Drain the nodes
      k8s_node: { name: <%= item.name %>, drain: <%= item.drain %>, uncordon_if_killed: <%= kube_removal_cordons.own %>, kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
      delegate_to: <%= kube_removal.api_host %>
      loop: <%= kube_removal_drains %>
      loop_control: { label: <%= item.name %> }
      run_once: true
      ignore_errors: true
      register: kube_drained

    # A node stays Ready for a while after it has failed, but its evicted pods never end.
    - name: Check whether the undrained nodes are still Ready
      k8s_wait: { node: <%= item %>, ready: false, kubectl: <%= kube_kubectl %>, timeout: <%= 5 * cluster_timeout_factor %> }
      delegate_to: <%= kube_removal.api_host %>
      loop: <%= kubeFailedDrains(kube_drained, kube_passes_drain).names %>
      run_once: true
      failed_when: false
      register: kube_undrained_readiness

    # The nodes still exist, so they can take the pods back.
    - name: Wait for the workloads of the nodes
      kube_await_workloads:
        expected: <%= kube_removal_vacated.expected %>
        cause: no node was removed, because the workloads are not back
        removal: true
        wait: <%= cluster_workload_timeout %>
        kubectl: <%= kube_kubectl %>
        timeout: <%= 60 * cluster_timeout_factor %>
      delegate_to: <%= kube_removal.api_host %>
      run_once: true
      when: kube_removal_vacated.expected !== undefined && !kube_passes_drain

    # Check the successors again, because a drain can take minutes.
    - include_tasks: await-successors.yaml
      when: kube_remove_successors.length > 0

    # A volume may have been created, or a replica may have failed, since the plan.
    - name: Check the volumes again
      include_role: { name: kube_cluster, tasks_from: volumes/leaving }
      vars:
        kube_volumes_host: <%= kube_removal.api_host %>
        kube_volumes_leaving: <%= kube_removal.leave.filter(node => !node.absent).map(node => node.name) %>
      when: "!ansible_check_mode"

    # Another member may have failed since the plan. If one was down before, the server runs until etcd has accepted its removal.
    - name: Check the quorum again
      include_role: { name: kube_cluster, tasks_from: steps/quorum }
      when:
        - kube_leaving_host_known && kube_leaving_node.etcd && !ansible_check_mode
        - kube_members_were_healthy

    # An agent is always stopped. A server that etcd still needs for its quorum gets `hold`, which only prevents a restart.
    - name: Stop the service on the hosts being removed
      script: "service.sh <%= kube_holds_server ? 'hold' : 'stop' %> <%= kube_units.map(quote).join(' ') %>"
      when: kube_leaving_host_known && !kube_not_drained.includes(kube_leaving_node.name)
      ignore_unreachable: true
      changed_when: ansible_check_mode || /^changed/m.test(kube_leaving_stopped.stdout ?? '')
      register: kube_leaving_stopped

    # A remaining server runs tasks/steps/leave.yaml of the distribution's role NAME_cluster.
    - name: Delete the Nodes, with their etcd members and node passwords
      include_role: { name: kube_cluster, tasks_from: steps/leave }
  always:
    - name: Record which nodes were removed
      set_fact:
        kube_removed_nodes: <%= kube_removal_outcome.nodes %>
        kube_not_removed: "<%= [...kube_failed_drains.reasons, ...kube_removal_outcome.reasons] %>"
      run_once: true

    - name: Forget the answer of a removed server
      set_fact: { kube_cluster_info: { answered: false } }
      when: kube_leaving_node?.server === true && kube_has_left

    - name: Stop the service after its etcd member is removed
      script: service.sh stop <%= kube_units.map(quote).join(' ') %>
      when: kube_leaving_host_known && kube_holds_server && kube_has_left
      ignore_unreachable: true
      changed_when: false

    - name: Restart the service on nodes that were not removed
      script: service.sh start <%= kube_units.map(quote).join(' ') %>
      when: vars.kube_leaving_stopped?.changed === true && !kube_has_left

    - name: Uncordon the nodes that were not removed
      kube_cordon: { nodes: <%= kube_removal_outcome.uncordon %>, reason: null, kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
      delegate_to: <%= kube_removal.api_host %>
      when: "!ansible_check_mode && kube_removal_outcome.uncordon.length > 0"
      run_once: true

- include_role: { name: kube_node, tasks_from: delete-pods }
  vars: { kube_pods_host: <%= kube_removal.api_host %>, kube_deleted_nodes: "<%= kube_removed_nodes.map(node => node.name) %>" }

# Release the virtual address before the other servers block this host in their firewalls.
- include_role: { name: api_vip, tasks_from: remove }
  when: kube_leaving_host_reachable && kube_own_facts?.api_vip === true && kube_has_left

- include_role: { name: kube_node, tasks_from: after }
  vars: { cluster_node_action: remove }
  when: cluster_after_node !== null && kube_leaving_host_reachable && kube_has_left

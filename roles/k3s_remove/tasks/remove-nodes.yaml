- name: Prepare the hosts that leave
  any_errors_fatal: true
  block:
    - include_role: { name: k3s_cluster, tasks_from: before-node }
      vars: { k3s_node_action: remove }
      when: k3s_before_node !== null && k3s_leaving_host_answers

# A server stops before its member leaves etcd: a k3s that still runs would join again. A node that cannot leave works as before.
- name: Remove the nodes
  block:
    # All of them first: pods that leave one node must not move to the next. A single node is cordoned by its drain, so that a
    # kill at any time uncordons it.
    - name: Cordon the nodes
      k8s_node: { name: <%= item %>, schedulable: false, uncordon_if_killed: <%= k3s_drained_names %>, kubectl: <%= k3s_kubectl %> }
      delegate_to: <%= k3s_removal.api_host %>
      loop: <%= k3s_drained_names %>
      run_once: true
      when: k3s_removal_drains.length > 1

    - name: Drain the nodes
      k8s_node: { name: <%= item.name %>, drain: <%= item.drain %>, uncordon_if_killed: <%= k3s_drained_names %>, kubectl: <%= k3s_kubectl %> }
      delegate_to: <%= k3s_removal.api_host %>
      loop: <%= k3s_removal_drains %>
      loop_control: { label: <%= item.name %> }
      run_once: true
      ignore_errors: true
      register: k3s_drained

    - name: Stop k3s on the hosts that leave
      script: "service.sh <%= k3s_removal.stop_first ? 'stop' : 'hold' %>"
      when: k3s_leaving_node !== null && !k3s_not_drained.includes(k3s_leaving_node.name)
      ignore_unreachable: true
      changed_when: /^changed/m.test(k3s_leaving_stopped.stdout ?? '')
      register: k3s_leaving_stopped

    - name: Remove the nodes from the cluster
      script: remove.sh <%= k3s_remove_arguments %>
      delegate_to: <%= k3s_removal.api_host %>
      run_once: true
      changed_when: /^gone /m.test(k3s_removed.stdout)
      register: k3s_removed
  always:
    - name: Record which nodes were removed
      set_fact:
        k3s_removed_nodes: <%= k3s_removal.leave.filter(node => k3s_removed_names.includes(node.name)) %>
        k3s_not_removed: <%= k3s_not_removed_reasons %>
      run_once: true

    - name: Stop k3s where its member had to leave first
      script: service.sh stop
      when: "!k3s_removal.stop_first && k3s_leaving_node !== null && k3s_removed_names.includes(k3s_leaving_node.name)"
      ignore_unreachable: true
      changed_when: false

    - name: Start k3s again on nodes that stay
      script: service.sh start
      when: vars.k3s_leaving_stopped?.changed === true && !k3s_removed_names.includes(k3s_leaving_node.name)

    - name: Uncordon the nodes that stay
      k8s_node: { name: <%= item %>, schedulable: true, kubectl: <%= k3s_kubectl %> }
      delegate_to: <%= k3s_removal.api_host %>
      loop: <%= k3s_drained_names.filter(name => !k3s_removed_names.includes(name)) %>
      when: "!ansible_check_mode"
      run_once: true

- include_role: { name: k3s_cluster, tasks_from: after-node }
  vars: { k3s_node_action: remove }
  when: k3s_after_node !== null && k3s_leaving_host_answers && k3s_removed_names.includes(k3s_leaving_node.name)

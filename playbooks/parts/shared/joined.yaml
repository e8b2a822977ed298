# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Labels and checks the nodes, and fails if a host has not joined or a node has not left.
  tsplay_version: 0.10.0-dev

# Includes existing nodes, because an interrupted run may have joined them without setting their labels or their record.
- name: Set the reserved node labels, and check the pod network
  hosts: <%= kube_future_nodes %>
  become: true
  gather_facts: false
  # Only the joining hosts have the plan of the joins.
  vars: { kube_joined: <%= kube_joining %>, kube_checks: [ready, network] }
  tasks:
    - name: Set the labels that the kubelet may not set, and record new nodes
      k8s_node:
        name: <%= kube_state.nodes.find(node => node.host === inventory_hostname)?.name ?? vars.kube_node_name %>
        labels: <%= kubeApiLabels({ kube_wanted_labels }) %>
        annotations: "<%= kube_is_unrecorded ? kubeFirstRecord(kube_wanted_labels, cluster_node_taints, kube_origin) : {} %>"
        kubectl: <%= kube_kubectl %>
        timeout: <%= 60 * cluster_timeout_factor %>
      delegate_to: <%= kube_membership.api_host %>
      vars: { kube_is_unrecorded: "<%= !kube_known_node?.record && (kube_joining.includes(inventory_hostname) || (kube_known_node !== null && kubeIsOurs(vars.kube_installation, kube_distribution))) %>" }
      when:
        - kube_is_node && (kube_is_unrecorded || Object.keys(kubeApiLabels({ kube_wanted_labels })).length > 0)
        - kube_membership.stay.includes(inventory_hostname) || !ansible_check_mode

    - import_role: { name: kube_plan, tasks_from: checks }

    - import_role: { name: kube_plan, tasks_from: checks/wait }

    - include_role: { name: kube_verify, tasks_from: network }
      when: kube_checks_network

    - import_role: { name: kube_plan, tasks_from: checks/finish }

- name: Show the result
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: kube_remove, tasks_from: query-nodes }
      when: "!ansible_check_mode"

    - import_role: { name: kube_plan, tasks_from: members/show }

    - name: Show the hosts that were not cleaned
      debug: { msg: "<%= kube_distribution %> is still installed on <%= kube_not_cleaned.join(', ') %>, because the host was unreachable. When it is available again, run <%= tsplayCommand('reset', {}, kube_not_cleaned.join(',')) %>; otherwise it joins the cluster again" }
      vars: { kube_not_cleaned: "<%= kubeNotCleaned({ kube_membership, hostvars }) %>" }
      run_once: true
      when: kube_not_cleaned.length > 0

    - name: Check that the joining hosts are nodes
      fail:
        code: unregistered
        msg: the cluster has no node of <%= kube_missing.join(', ') %>
        remedies:
          - { text: Join them, command: cluster }
      vars: { kube_missing: "<%= kubeWithoutNode(kube_spec, kube_state, kube_joining, ansible_play_hosts) %>" }
      run_once: true
      when: "!ansible_check_mode && kube_api_host !== null && kube_missing.length > 0"

    - import_role: { name: kube_remove, tasks_from: check-removed }

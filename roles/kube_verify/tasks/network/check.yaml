- name: Check the pod network
  block:
    - name: Start a pod without a container on each node
      kube_network_pods: { state: started, nodes: <%= kube_network_nodes %>, wait: <%= 120 * cluster_timeout_factor %>, kubectl: <%= kube_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
      delegate_to: <%= kube_api_host %>
      run_once: true
      register: kube_network_pods

    - name: Connect to the pods of other nodes
      script: connect.sh <%= cluster_timeout_factor %> <%= kube_network_targets[inventory_hostname].map(quote).join(' ') %>
      changed_when: false
      when: kube_network_targets[inventory_hostname]?.length > 0
      register: kube_network_connections

    - name: Check that pods are reachable across nodes
      assert:
        code: pod-network
        that: kube_network_result.problem === null
        fail_msg: <%= kube_network_result.problem ?? '' %>
        remedies: [{ text: "Otherwise correct the cause, and try again", repeat: true }]
      run_once: true
      register: kube_network_verdict

    - name: Show what was checked
      set_summary: { title: Pod network, lines: "<%= [...kube_network_result.lines, ...kubeNetworkUnready(kube_network_due, kube_state.nodes)] %>" }
  always:
    # After a failure, the label stays, so the next run checks again.
    - name: Delete the pods
      kube_network_pods: { state: absent, nodes: <%= kube_network_passed %>, kubectl: <%= kube_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
      delegate_to: <%= kube_api_host %>
      run_once: true

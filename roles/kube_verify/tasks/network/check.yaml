- name: Check the pod network
  block:
    - name: Start a pod without a container on each node
      script:
        cmd: start.sh <%= kube_network_timeout %> <%= quote(kube_network_names) %> <%= kube_network_kubectl %>
        stdin: <%= toJson(kubeNetworkPods(kube_network_nodes, kube_network_timeout)) %>
      delegate_to: <%= kube_api_host %>
      run_once: true
      changed_when: false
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
      script: finish.sh <%= quote(kube_network_passed) %> <%= kube_network_kubectl %>
      delegate_to: <%= kube_api_host %>
      run_once: true
      changed_when: false

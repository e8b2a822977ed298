- name: Remove the surplus agents
  block:
        # Cordon all nodes before draining any, so that evicted pods do not move to another surplus node.
    - name: Cordon the nodes
      k8s_node: { name: <%= item %>, schedulable: false, uncordon_if_killed: <%= k3s_docker.to_cordon %>, kubectl: <%= k3s_docker.kubectl %>, timeout: <%= 60 * (vars.cluster_timeout_factor ?? 1) %> }
      loop: <%= k3s_docker.to_cordon %>

    - name: Drain the nodes
      k8s_node:
        name: <%= item %>
        drain: { timeout: <%= k3s_docker_timeout %>, force: true }
        uncordon_if_killed: <%= k3s_docker.to_cordon %>
        kubectl: <%= k3s_docker.kubectl %>
        timeout: <%= 60 * (vars.cluster_timeout_factor ?? 1) %>
      loop: <%= k3s_docker.to_drain %>
      ignore_errors: <%= toBool(vars.cluster_force_drain ?? false) %>

    - name: Remove the containers and their nodes
      k3s_docker_cluster: { cluster: <%= k3s_docker_request %>, shrink: true, timeout: <%= k3s_docker_timeout %> }
      register: k3s_docker_shrunk
  always:
    - name: Uncordon the nodes that were not removed
      k8s_node: { name: <%= item %>, schedulable: true, kubectl: <%= k3s_docker.kubectl %>, timeout: <%= 60 * (vars.cluster_timeout_factor ?? 1) %> }
      loop: <%= k3s_docker.to_cordon %>
      when: vars.k3s_docker_shrunk === undefined

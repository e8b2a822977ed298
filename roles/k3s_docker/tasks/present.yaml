# Print this before reading the kubeconfig, because its values are redacted from all later output.
- name: Show the context
  debug: { msg: "kubectl --kubeconfig <%= kubeconfig %> --context <%= k3s_docker_context %>" }

# Read the kubeconfig early, so that a corrupt file stops the run before any change.
- import_role: { name: kube_kubeconfig, tasks_from: read }

- name: Start the containers
  k3s_docker_cluster: { cluster: <%= k3s_docker_request %>, shrink: <%= ansible_check_mode %>, timeout: <%= k3s_docker_timeout %> }
  register: k3s_docker

- name: Finish the cluster setup
  when: "!(ansible_check_mode && k3s_docker.changed)"
  block:
    - name: Wait until the nodes are Ready
      k8s_wait:
        node: <%= item.name %>
        ready: true
        since: <%= item.since ?? omit %>
        without_network: <%= k3s_docker.without_network %>
        kubectl: <%= k3s_docker.kubectl %>
        timeout: <%= k3s_docker_timeout %>
      loop: <%= k3s_docker.nodes %>
      loop_control: { label: <%= item.name %> }

    - include_tasks: shrink.yaml
      when: k3s_docker.surplus.length > 0

    - name: Read the kubeconfig of the server
      command: docker exec <%= k3s_docker_name %>-server-1 cat /etc/rancher/k3s/k3s.yaml
      check_mode: false
      changed_when: false
      no_log: true
      register: k3s_docker_admin

        # Read the kubeconfig again, because it may have changed while the cluster was starting.
    - import_role: { name: kube_kubeconfig, tasks_from: read }

    - name: Add the cluster to the kubeconfig
      k3s_kubeconfig:
        name: <%= k3s_docker_context %>
        server: <%= k3s_docker.url %>
        admin: <%= fromYaml(k3s_docker_admin.stdout) %>
        present: <%= k3s_kubeconfig_old %>
        use: <%= use_context %>
      no_log: true
      register: k3s_kubeconfig_new

    - import_role: { name: kube_kubeconfig, tasks_from: write }

    - name: Show the cluster
      debug: { msg: "the cluster at <%= k3s_docker.url %> has the nodes <%= k3s_docker.nodes.map(node => node.name).join(', ') %>" }

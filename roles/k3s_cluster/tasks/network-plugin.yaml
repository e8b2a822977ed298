# Without flannel, nodes are NotReady until another network plugin runs.
- name: Wait for the node
  when: k3s_is_node && kube_known_node?.ready !== true && k3s_may_install_network
  block:
    - name: Wait until the network plugin makes the node Ready
      k8s_wait: { node: <%= k3s_node_name %>, ready: true, kubectl: <%= k3s_kubectl %>, timeout: <%= vars.k3s_ready_timeout ?? 300 * cluster_timeout_factor %> }
      delegate_to: <%= k3s_kubectl_host %>
      register: k3s_readiness
  always:
    - include_role: { name: kube_plan, tasks_from: checks/failed }
      vars: { kube_failed_check: ready }
      when: vars.k3s_readiness?.failed !== false

- name: Report that the cluster needs a network plugin
  debug: { msg: "flannel-backend is none, so the nodes are NotReady until you install a network plugin, for example with cluster_charts" }
  run_once: true
  when: "!k3s_may_install_network && k3s_awaits_network"

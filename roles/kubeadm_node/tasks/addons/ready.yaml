- name: Wait for the node
  when: "!ansible_check_mode && (vars.kubeadm_ready_since !== undefined || kube_known_node?.ready !== true)"
  block:
    - name: Wait until the node is Ready
      k8s_wait:
        node: <%= kubeadm_node_name %>
        ready: true
        without_network: <%= !kubeadm_may_have_network %>
        since: <%= vars.kubeadm_ready_since ?? omit %>
        kubectl: <%= kubeadm_kubectl %>
        timeout: <%= kubeadm_timeout %>
      delegate_to: <%= kubeadm_api_host %>
      register: kubeadm_readiness
  always:
    - include_role: { name: kube_plan, tasks_from: checks/failed }
      vars: { kube_failed_check: ready }
      when: vars.kubeadm_readiness?.failed !== false

- name: Remove the nodes from the cluster
  kubeadm_leave:
    nodes: <%= kube_removal.leave.filter(node => !kube_not_drained.includes(node.name)).map(({ name, addresses, server }) => ({ name, addresses, server })) %>
    kubectl: <%= kubeadm_kubectl %>
    etcd: <%= kubeadm_has_etcd %>
    timeout: <%= cluster_member_timeout %>
  delegate_to: <%= kube_removal.api_host %>
  run_once: true
  register: kube_removed

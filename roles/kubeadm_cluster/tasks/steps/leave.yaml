- name: Remove the nodes from the cluster
  kubeadm_leave:
    nodes: <%= kube_drained_nodes %>
    kubectl: <%= kubeadm_kubectl %>
    etcd: <%= kubeadm_has_etcd %>
    timeout: <%= cluster_member_timeout %>
  delegate_to: <%= kube_removal.api_host %>
  run_once: true
  register: kube_removed

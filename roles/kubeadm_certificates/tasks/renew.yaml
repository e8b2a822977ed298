- meta: end_host
  when: kubeadm_has_expired !== kubeadm_renews_expired

# Skip the quorum check if certificates have expired: etcd cannot be queried, and has already lost this member.
- include_role: { name: kubeadm_cluster, tasks_from: quorum }
  when: "!kubeadm_has_expired"

- include_role: { name: kube_node, tasks_from: before }
  vars: { cluster_node_action: restart }
  when: cluster_before_node !== null

- name: Renew the certificates, and restart the control plane
  kubeadm_step: { src: renew.sh, installation: <%= kubeadm_installation %> }

- include_role: { name: kube_node, tasks_from: after }
  vars: { cluster_node_action: restart }
  when: cluster_after_node !== null

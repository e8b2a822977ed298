- import_role: { name: kube_rolling }
  vars:
    kube_change: <%= kubeadmControlPlaneChange(kubeadm_planned_host) %>
    kube_apply: { role: kubeadm_node, tasks: restart-control-plane }

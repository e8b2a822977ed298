- import_role: { name: kube_rolling }
  vars:
    kube_change: <%= kubeadmControlPlaneChange(kubeadm_planned_host) %>
    kube_apply: { role: kubeadm_node, tasks: restart-control-plane }
    kube_undo: { role: kubeadm_node, tasks: failed }
    kube_checkpoint: <%= kubeadmCheckpoint('control-plane', kubeadm_state, kube_change) %>
    kube_controllers: <%= kubeadmControllers(kubeadm_settings, kubeadm_state, kubeadm_wanted) %>

- import_role: { name: kube_rolling }
  vars:
    kube_change: <%= kubeadmKubeletChange(kubeadm_planned_host) %>
    kube_apply: { role: kubeadm_node, tasks: restart-kubelet }
    kube_undo: { role: kubeadm_node, tasks: failed }
    kube_checkpoint: <%= kubeadmCheckpoint('kubelet', kubeadm_state, kube_change) %>
    kube_since: <%= kubeadm_restarted.began %>

- name: Record the settings of the kubelet, and delete other releases
  vars: { tsplay_changes: [remove other releases of Kubernetes] }
  kubeadm_step:
    src: prune.sh
    argv: [<%= kubeadm_release %>]
    after: <%= kubeadmParts(kubeadm_wanted, 'release driver kubelet kubelet_patches') %>
    installation: <%= kubeadm_installation %>

- import_role: { name: kube_rolling }
  vars:
    kube_change: <%= kubeadmRuntimeChange(inventory_hostname) %>
    kube_apply: { role: cgroup_driver, tasks: restart }
    kube_undo: { role: kubeadm_node, tasks: failed }
    kube_checkpoint: <%= kubeadmRuntimeCheckpoint() %>

- import_role: { name: kube_rolling }
  vars:
    kube_change: <%= kubeadm_renewal %>
    kube_apply: { role: kubeadm_node, tasks: certificates/restart }
    kube_since: "<%= kubeadm_has_external_ca ? vars.kubeadm_renewed.began : null %>"

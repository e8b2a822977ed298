- include_role: { name: kubeadm_backup, tasks_from: leave }
  vars: { kubeadm_backup_keepers: <%= kube_answering.filter(host => !kube_former_nodes.includes(host)) %> }
  when: facts.kubeadm.role === 'server'

- include_role: { name: kubeadm_node, tasks_from: reset }

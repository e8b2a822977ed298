# Updates the pod network after nodes have joined or left.
- include_role: { name: kube_cluster, tasks_from: survey/api }

- include_tasks: bridge.yaml
  when: kubeadm_pod_network === 'bridge' && !facts.kubeadm.foreign

- import_tasks: ready.yaml
  when: (vars.kubeadm_selected ?? ansible_play_hosts_all).includes(inventory_hostname)

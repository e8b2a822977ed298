- include_role: { name: k3s_cluster, tasks_from: steps/nvidia }
  when: kube_distribution === 'k3s'

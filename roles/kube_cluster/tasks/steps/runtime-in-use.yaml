- include_role: { name: k3s_cluster, tasks_from: steps/runtime-in-use }
  when: kube_distribution === 'k3s'

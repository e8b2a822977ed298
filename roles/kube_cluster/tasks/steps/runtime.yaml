- include_role: { name: k3s_cluster, tasks_from: steps/runtime, vars_from: runtime }
  when: kube_distribution === 'k3s'

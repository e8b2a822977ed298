- include_role: { name: k3s_distribution, tasks_from: runtime, vars_from: runtime }
  when: kube_distribution === 'k3s'

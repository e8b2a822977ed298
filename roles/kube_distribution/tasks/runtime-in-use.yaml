- include_role: { name: k3s_distribution, tasks_from: runtime-in-use }
  when: kube_distribution === 'k3s'

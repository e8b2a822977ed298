- include_role: { name: k3s_distribution, tasks_from: before-reboot }
  when: kube_distribution === 'k3s'

- include_role: { name: k3s_cluster, tasks_from: steps/before-reboot }
  when: kube_distribution === 'k3s'

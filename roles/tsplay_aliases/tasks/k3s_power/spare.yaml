- include_role: { name: kube_distribution, tasks_from: quorum }
  when: facts.k3s.service === 'active' && k3s_servers.length > 1

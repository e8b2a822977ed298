kube_silent_agents: <%= kubeSilentHosts(kube_agents, hostvars) %>
kube_absence: <%= vars.kube_absences?.agents.find(agent => agent.host === inventory_hostname) ?? null %>

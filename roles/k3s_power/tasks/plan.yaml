# Plans stop.yaml or start.yaml, as `power` says.
- name: Decide whether k3s stops or starts
  set_fact: { k3s_power_change: "<%= k3sPowerChange(inventory_hostname, facts.k3s, { power, kill }) %>" }

- import_role: { name: kube_plan, tasks_from: make }
  vars:
    kube_request: { phases: "<%= power === 'stopped' ? [k3s_agent_phase, k3s_server_phase] : [k3s_server_phase, k3s_agent_phase] %>" }
    k3s_server_phase: <%= kubePhaseOf('power-servers', k3s_servers, hostvars, 'k3s_power_change') %>
    k3s_agent_phase: <%= kubePhaseOf('power-agents', k3s_agents, hostvars, 'k3s_power_change') %>

# Agents join with the agent token, which is the same as the server token unless a separate one is configured.
k3s_kept_token: <%= (fromYaml(vars.k3s_agent_config?.text ?? '') ?? {}).token ?? null %>
k3s_agent_token: >-
  <%= k3sAgentToken({
    k3s_join_token_ttl, k3s_kept_token, k3s_first_server, k3s_tokens: vars.k3s_tokens, k3s_join_token: vars.k3s_join_token
  }) %>
k3s_config: >-
  <%= combine({ 'token': k3s_agent_token, 'server': k3s_join_url }, k3s_node_config) %>

# The batches of a rolling change. Agents are processed in the order of k3s_agents_by_zone.
k3s_agent_zone: <%= kube_wanted_labels[cluster_zone_label] ?? '' %>
k3s_agent_is_running: <%= facts.k3s.service === 'active' %>
k3s_agent_zones: <%= unique(k3s_agents.map(host => hostvars[host].k3s_agent_zone)).toSorted() %>
k3s_agents_by_zone: <%= k3s_agent_zones.flatMap(zone => k3s_agents.filter(host => hostvars[host].k3s_agent_zone === zone)) %>
k3s_agent_placements: >-
  <%= ansible_play_hosts.map(host => ({ zone: hostvars[host].k3s_agent_zone, runs: hostvars[host].k3s_agent_is_running })) %>
k3s_agent_batches: <%= k3sBatches(k3s_agent_placements, cluster_agents_at_once, k3s_agents.length) %>

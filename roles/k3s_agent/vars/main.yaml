k3s_agent_token_host: <%= vars.k3s_answering_api_host ?? vars.k3s_source_server ?? k3s_first_server %>
# If the agent joins through a server, that one must know the token.
k3s_join_token_host: <%= vars.k3s_answering_api_host ?? k3s_entry.server ?? k3s_kubectl_host %>
k3s_join_token_wait: <%= 20 * cluster_timeout_factor %>
k3s_has_agent_token: <%= k3sHasAgentToken(vars.k3s_tokens) %>
# The token of the servers. It never goes to an agent that lacks it.
k3s_cluster_token: <%= vars.k3s_server_token_now ?? vars.k3s_tokens?.results?.[0]?.text ?? null %>
k3s_credential: >-
  <%= k3sAgentCredential({
    present: vars.k3s_present_token?.text ?? null, server: k3s_cluster_token, agent: vars.k3s_tokens?.results?.[1]?.text ?? null,
    expires: k3s_join_token_ttl !== null
  }) %>
k3s_agent_token: >-
  <%= k3sAgentToken(k3s_credential, k3s_cluster_token, vars.k3s_join_token?.text ?? null) ?? `(the token of ${k3s_first_server}, once it runs)` %>
k3s_agent_starts: <%= facts.k3s.service !== 'active' || (vars.k3s_due?.change.action ?? 'none') !== 'none' %>
# k3s_cluster defines k3s_join_url: the result of k3sJoin for api_endpoint and api_port.
k3s_config: >-
  <%= combine({ 'token': k3s_agent_token, 'server': k3s_join_url }, k3s_node_config) %>

# The batches for a play of your own. They need no facts: an agent that was not read counts as running.
k3s_agent_turns: <%= kubeAgentBatches(kube_spec, kube_state, k3s_agents) %>
k3s_agents_by_zone: <%= k3s_agent_turns.flat() %>
k3s_agent_batches: <%= k3s_agent_turns %>

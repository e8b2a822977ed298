k3s_token_server: <%= vars.k3s_source_server ?? k3s_first_server %>
k3s_has_agent_token: <%= k3sHasAgentToken(vars.k3s_tokens) %>
# The token in the current config.yaml. It is read only with k3s_join_token_ttl.
k3s_kept_token: <%= (fromYaml(vars.k3s_agent_config?.text ?? '') ?? {}).token ?? null %>
k3s_agent_token: >-
  <%= k3sAgentToken({
    k3s_join_token_ttl, k3s_kept_token, k3s_first_server, k3s_tokens: vars.k3s_tokens, k3s_join_token: vars.k3s_join_token
  }) %>
# k3s_cluster defines k3s_join_url: the result of k3sJoin for api_endpoint and api_port.
k3s_config: >-
  <%= combine({ 'token': k3s_agent_token, 'server': k3s_join_url }, k3s_node_config) %>

# The batches for a play of your own. They need no facts: an agent that was not read counts as running.
k3s_agent_turns: <%= kubeAgentBatches(kube_spec, kube_state, k3s_agents) %>
k3s_agents_by_zone: <%= k3s_agent_turns.flat() %>
k3s_agent_batches: <%= k3s_agent_turns %>

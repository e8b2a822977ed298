# The first server creates the cluster, unless it has left and rejoined through another server.
k3s_joins: <%= !k3s_external_database && (!k3s_is_first_server || k3s_kept_url !== null) %>
k3s_installs_custom_cas: <%= kube_has_own_cas && k3s_is_first_server && !k3s_joins && facts.k3s.service !== 'active' %>
# The server that a joining server reads the token from.
k3s_token_source_host: >-
  <%= k3s_is_first_server ? kube_running_servers[0] ?? k3s_first_server : k3s_first_server %>

k3s_has_server_token: <%= vars.k3s_tokens?.results?.[0]?.text !== undefined %>
# A joining server gets the token in its secure form, so it verifies the cluster's CA before sending any secret.
k3s_server_token: >-
  <%= !k3s_joins ? (k3s_token_given ? String(token) : '') : vars.k3s_tokens?.results?.[0]?.text?.trim() ?? k3s_token_placeholder %>
# A placeholder for check mode, where the token does not exist yet.
k3s_token_placeholder: (the token of <%= k3s_token_source_host %>, once it runs)
k3s_starts_etcd: >-
  <%= k3s_is_first_server && !k3s_joins && (k3s_wants_etcd || (k3s_has_etcd && facts.k3s.settings['cluster-init'] === true)) %>
k3s_config: <%= k3sServerConfig({ k3s_server_token, k3s_joins, k3s_join_url, k3s_starts_etcd, k3s_wanted_config }) %>

k3s_joins: >-
  <%= !k3s_external_database && (vars.k3s_rejoins === true || k3sServerJoins({ facts, k3s_servers, k3s_is_first_server, k3s_is_source, k3s_kept_url })) %>
k3s_is_source: <%= inventory_hostname === k3s_token_source_host %>
k3s_installs_custom_cas: <%= kube_has_own_cas && k3s_is_first_server && !k3s_joins && facts.k3s.service !== 'active' %>
# The server that a joining server reads the token from.
k3s_token_source_host: <%= vars.k3s_source_server ?? k3s_first_server %>

k3s_has_server_token: <%= vars.k3s_tokens?.results?.[0]?.text !== undefined %>
# A joining server gets the token in its secure form, so it verifies the cluster's CA before sending any secret.
k3s_server_token: >-
  <%= !k3s_joins ? (k3s_token_given ? String(token) : '') : vars.k3s_tokens?.results?.[0]?.text?.trim() ?? k3s_token_placeholder %>
# A placeholder for check mode, where the token does not exist yet.
k3s_token_placeholder: (the token of <%= k3s_token_source_host %>, once it runs)
k3s_starts_etcd: >-
  <%= !k3s_joins && (k3s_wants_etcd || (k3s_has_etcd && facts.k3s.settings['cluster-init'] === true)) %>
k3s_config: <%= k3sServerConfig({ k3s_server_token, k3s_joins, k3s_join_url, k3s_starts_etcd, k3s_wanted_config }) %>

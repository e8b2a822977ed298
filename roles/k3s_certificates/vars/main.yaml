k3s_certificate_nodes: <%= k3sCertificateNodes({ k3s_nodes, hostvars }) %>
k3s_rotates: <%= toBool(vars.rotate ?? false) %>
k3s_ca_requested: <%= ca_dir !== null || service_account_key %>
k3s_rotation_file: <%= k3s_config_dir %>/.tsplay-rotated
# Exists until the node has restarted with the new CAs, and is Ready.
k3s_ca_pending_file: <%= k3s_config_dir %>/.tsplay-ca-pending

k3s_ca_dir: <%= kubeOptionPath(ca_dir ?? '.', vars.inventory_dir) %>
k3s_ca_given: <%= k3sGivenAuthorities(k3s_ca_dir, hostvars[k3s_servers[0]].k3s_ca_files?.files ?? [], kube_is_server) %>
k3s_ca_pairs: >-
  <%= vars.k3s_ca_new.results.map((read, index) => ({ name: read.item, next: read.text, present: vars.k3s_ca_current.results[index].text })) %>
# The server that saves the new files to the datastore and restarts first.
k3s_ca_first_server: <%= k3s_servers.map(host => hostvars[host].k3s_ca_selected_server).find(host => (host ?? null) !== null) ?? null %>

# Stores the new service account keys until all servers have them.
k3s_service_key_file: <%= k3s_config_dir %>/.tsplay-service-key
k3s_service_key_pending: <%= k3s_servers.map(host => hostvars[host].k3s_service_key_pending_file?.text).find(text => text !== undefined) ?? null %>
k3s_service_key_text: >-
  <%= vars.k3s_service_key_supplied?.text ?? k3s_service_key_pending ?? hostvars[k3s_ca_first_server].k3s_service_key_generated?.text ?? null %>
k3s_service_key_differs: >-
  <%= kube_is_server && k3s_service_key_text !== null && vars.k3s_service_key_stat.stat?.checksum !== sha256(k3s_service_key_text) %>

k3s_ca_outdated: >-
  <%= [...vars.k3s_ca_changes.outdated, ...(k3s_service_key_differs ? ['service.key'] : [])] %>
# Unchanged CAs are not submitted: k3s rejects a file without a chain, even one that it already uses.
k3s_ca_unchanged: <%= k3s_ca_given.certificates.filter(name => !k3s_ca_outdated.includes(name)) %>
k3s_ca_differs: <%= k3s_ca_outdated.length > 0 %>
# The new CAs that nodes would not trust. Collected from all servers, because an updated server no longer reports them.
k3s_ca_untrusted: <%= unique(k3s_servers.flatMap(host => hostvars[host].k3s_ca_changes?.foreign ?? [])) %>
k3s_ca_is_disruptive: <%= k3s_ca_untrusted.length > 0 %>

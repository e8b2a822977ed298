# Parsed from the latest output of `k3s secrets-encrypt status` on this server.
k3s_encryption_on: "<%= /^Encryption Status: Enabled/m.test(vars.k3s_encryption.stdout) %>"
k3s_encryption_stage: "<%= /^Current Rotation Stage: (\\S+)/m.exec(vars.k3s_encryption.stdout)?.[1] ?? 'start' %>"
k3s_encryption_hashes_match: <%= /All hashes match|no configuration file found/.test(vars.k3s_encryption.stdout) || k3s_encryption_prepared %>
# Whether `enable` has written the encryption config but the server has not restarted with it yet.
k3s_encryption_prepared: <%= vars.k3s_encryption.rc !== 0 && vars.k3s_encryption_config.rc === 0 %>

# The server that runs the commands. It stays the same for the whole run.
k3s_encryption_primary: >-
  <%= k3s_servers.map(host => hostvars[host].k3s_encryption_server).find(host => host !== undefined) ?? kube_answering[0] %>
# A marker on that server while encryption is being enabled, which the k3s rotation stage does not reveal.
k3s_encryption_file: <%= k3s_config_dir %>/.tsplay-encryption

# The step of the current play. All servers load its result afterwards.
k3s_encryption_step: <%= k3s_encryption_plan.steps[Number(k3s_encryption_pass) - 1] %>

k3s_encryption_hashes: "<%= k3sEncryptionHashes({ k3s_encryption_nodes: vars.k3s_encryption_nodes }) %>"
k3s_encryption_primary_hash: <%= k3s_encryption_hashes[hostvars[k3s_encryption_primary].k3s_encryption_node_name] %>
k3s_encryption_restarts: >-
  <%= k3sEncryptionRestarts({
    hostvars, k3s_encryption_primary, k3s_encryption_hashes, k3s_node_name, k3s_encryption_primary_hash, inventory_hostname
  }) %>

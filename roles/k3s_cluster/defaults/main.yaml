# Settings shared by all k3s roles. Their names and meanings follow k3s-ansible. Equivalent variables of other playbooks serve
# as defaults: k3s_token, proxy_env and custom_registries_yaml from techno-tim, and k3s_server, k3s_agent and others from
# PyratLabs.
k3s_version: "<%= /\\+k3s/.test(vars.k3s_release_version ?? '') ? vars.k3s_release_version : null %>"
token: <%= vars.k3s_token ?? vars.k3s_control_token ?? null %>
agent_token: null
k3s_join_token_ttl: null
use_external_database: false

server_config_yaml: <%= vars.k3s_server ?? null %>
agent_config_yaml: <%= vars.k3s_agent ?? null %>
registries_config_yaml: "<%= vars.k3s_registries ?? (toBool(vars.custom_registries ?? false) ? vars.custom_registries_yaml : null) %>"
extra_server_args: ''
extra_agent_args: ''
extra_service_envs: <%= Object.entries(vars.k3s_service_env_vars ?? {}).map(([name, value]) => name + '=' + value) %>
extra_install_envs: <%= vars.proxy_env ?? {} %>
k3s_server_location: /var/lib/rancher/k3s
systemd_dir: /etc/systemd/system

# Settings specific to tsplay.
k3s_bin_dir: <%= vars.k3s_install_dir ?? k3s_installed_dir ?? '/usr/local/bin' %>
k3s_files: {}
k3s_servicelb: null
k3s_servicelb_pool: null
k3s_pod_security: null
k3s_channel: "<%= /^(stable|latest|testing|v[0-9.]+)$/.test(vars.k3s_release_version ?? '') ? vars.k3s_release_version : null %>"
k3s_channel_url: https://update.k3s.io/v1-release/channels
k3s_datastore_endpoint: null

# Server components. k3s_server_role is set per host; the other settings apply to all servers.
k3s_server_role: all
k3s_agentless: false
k3s_disable: []
k3s_network_policy: true
k3s_cloud_controller: true
k3s_helm_controller: true
k3s_kube_proxy: true

# Upgrade behavior.
k3s_upgrade_rollback: false
k3s_upgrade_snapshot: true
k3s_upgrade_fetch: null

discard_settings: false

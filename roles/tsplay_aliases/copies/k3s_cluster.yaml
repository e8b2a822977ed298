# Roles from before kube_cluster pass `vars` to the shipped functions. These are the inputs that such roles do not define.
# `vars.` marks a variable that only some plays have.
kube_distribution: k3s
kube_addresses: <%= k3s_addresses %>
kube_is_server: <%= k3s_is_server %>
kube_members: <%= k3s_nodes %>
kube_own_facts: <%= k3s_own_facts %>
kube_own_labels: <%= k3s_servicelb_labels %>
kube_running_servers: <%= k3s_running_servers %>

kube_host_packages: "<%= vars.node_prep_is_selinux && !vars.node_prep_skips_selinux ? ['container-selinux', 'k3s-selinux'] : [] %>"
kube_kubelet: { args: "<%= [k3s_settings['kubelet-arg'] ?? []].flat() %>" }
kube_kubelet_driver: <%= k3s_kubelet_driver %>
kube_own_runtime: <%= container_runtime === 'k3s' %>
kube_runtime: { query: [<%= k3s_binary_path %>, crictl, info] }

k3s_wanted_config: <%= k3sServerSettings(vars) %>
api_vip: null
k3s_state: <%= k3sStateOfLines(vars.k3s_loaded) %>

k3s_has_cluster: true
k3s_settings_host: <%= vars.k3s_api_host ?? null %>
k3s_settings_server: "<%= k3s_settings_host === null ? null : hostvars[k3s_settings_host].facts.k3s %>"
kube_drained_before: <%= vars.k3s_left_before ?? false %>
kube_node_list: <%= vars.k3s_upgrade_nodes ?? null %>

kube_not_drained: <%= vars.k3s_not_drained ?? null %>
kube_removal: <%= vars.k3s_removal ?? null %>

# Enough to check the pool: it needs no variable of a host.
k3s_scale_hosts: >-
  <%= k3s_nodes.map(host => ({ name: host, server: k3s_servers.includes(host), agent: true, addresses: [] })) %>

# Nodes to remove: those that leave the pool, and on request those that the inventory does not list.
k3s_scale_removals: "<%= [...(k3s_scale_prune ? k3s_scale.unlisted : []), ...k3s_scale.leave] %>"

# Whether the firewalls of the nodes need a change.
k3s_scale_left: <%= (vars.k3s_removed_nodes ?? []).map(node => node.host) %>
k3s_scale_changes: >-
  <%= k3s_scale.join.length + k3s_scale_left.length > 0 || k3s_scale.idle.some(host => hostvars[host].k3s_idle_files?.stat?.exists === true) %>
k3s_scale_uninstalls: >-
  <%= vars.k3s_leaving_facts?.unreachable !== true && (k3s_scale_left.includes(inventory_hostname) || vars.k3s_idle_files?.stat?.exists === true) %>
k3s_scale_not_cleaned: <%= k3sNotCleaned({ k3s_scale, hostvars }) %>

# A minimal host list for validating the pool, built without reading host variables.
kube_scale_hosts: >-
  <%= kube_nodes.map(host => ({ name: host, server: kube_servers.includes(host), agent: true, addresses: [] })) %>

# The nodes to remove: those that leave the pool and, with prune, those that are not in the inventory.
kube_scale_removals: "<%= [...(cluster_scale_prune ? kube_scale.unlisted : []).map(name => 'node/' + name), ...kube_scale.leave.map(name => 'host/' + name)] %>"

# Whether the firewalls of the nodes need a change.
kube_scale_removed_hosts: <%= (vars.kube_removed_nodes ?? []).map(node => node.host) %>
kube_scale_changes: >-
  <%= kube_scale.join.length + kube_scale_removed_hosts.length > 0 || kube_scale.idle.some(host => hostvars[host].kube_idle_files?.stat?.exists === true) %>
kube_scale_has_leftovers: <%= kube_scale_removed_hosts.includes(inventory_hostname) || vars.kube_idle_files?.stat?.exists === true %>
kube_scale_uninstalls: <%= vars.kube_leaving_facts?.unreachable !== true && kube_scale_has_leftovers %>
kube_scale_not_cleaned: <%= kubeNotCleaned({ kube_scale, hostvars }) %>

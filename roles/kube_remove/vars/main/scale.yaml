# A minimal host list for validating the pool, built without reading host variables.
kube_scale_hosts: >-
  <%= kube_nodes.map(host => ({ name: host, server: kube_servers.includes(host), agent: true, addresses: [] })) %>

# The nodes to remove: those that leave the pool and, with prune, those that are not in the inventory.
kube_scale_removals: "<%= [...(cluster_scale_prune ? vars.kube_scale.unlisted : []).map(name => 'node/' + name), ...vars.kube_scale.leave.map(name => 'host/' + name)] %>"

kube_scale_not_cleaned: "<%= kubeNotCleaned({ kube_scale: vars.kube_scale, hostvars }) %>"

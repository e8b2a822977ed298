cluster_dns_nodes_per_replica: null
cluster_dns_timeout: <%= 300 * cluster_timeout_factor %>

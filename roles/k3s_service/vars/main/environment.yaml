k3s_environment: <%= k3sEnvironment(k3s_environment_given, k3s_no_proxy_hosts) %>

# The cluster's own addresses, which bypass the proxy. k3s adds its networks and domain too, but only for its own process.
k3s_no_proxy_hosts: <%= k3sUnproxied({ k3s_nodes, hostvars, api_endpoint, k3s_cluster_cidrs, k3s_service_cidrs, k3s_server_settings }) %>

k3s_docker_is_localhost: <%= ['localhost', '127.0.0.1', '::1'].includes(inventory_hostname) && !vars.ansible_host %>
k3s_docker_local: "<%= vars.ansible_connection ? vars.ansible_connection.endsWith('local') : k3s_docker_is_localhost %>"
k3s_docker_context: "docker-<%= k3s_docker_name %><%= k3s_docker_local ? '' : '-' + inventory_hostname %>"

k3s_docker_request:
  name: <%= k3s_docker_name %>
  agents: <%= k3s_docker_agents %>
  servers: <%= k3s_docker_servers %>
  version: <%= vars.k3s_version ?? null %>
  image: <%= k3s_docker_image %>
  address: <%= k3s_docker_address %>
  default_address: "<%= k3s_docker_local ? '127.0.0.1' : vars.ansible_host ?? inventory_hostname %>"
  port: <%= k3s_docker_port %>
  publish: <%= k3s_docker_publish %>
  server_args: <%= k3s_docker_server_args %>
  agent_args: <%= k3s_docker_agent_args %>
  run_args: <%= k3s_docker_run_args %>

# The controller's kubeconfig without this cluster, or null if it does not contain the cluster.
k3s_docker_other_contexts: <%= k3sDockerOtherContexts({ k3s_kubeconfig_old, k3s_docker_context, k3s_docker_admin, ansible_inventory_sources }) %>

k3s_docker_name: k3s
k3s_docker_state: present
k3s_docker_agents: null
k3s_docker_servers: null
k3s_docker_image: null
k3s_docker_address: null
k3s_docker_port: null
k3s_docker_publish: null
k3s_docker_server_args: null
k3s_docker_agent_args: null
k3s_docker_run_args: null
k3s_docker_timeout: <%= 300 * (vars.cluster_timeout_factor ?? 1) %>

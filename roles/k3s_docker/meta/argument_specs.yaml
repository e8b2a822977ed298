argument_specs:
  main:
    short_description: Runs a k3s cluster in containers on one Docker host.
    options:
      k3s_docker_name: { type: str, default: k3s, description: 'Name of the cluster and its network, and the start of the names of its containers.' }
      k3s_docker_state: { type: str, default: present, choices: [present, absent], description: 'absent removes the cluster and its data.' }
      k3s_docker_agents: { type: int, description: 'Number of agents, up to 200. Default: as many as there are; 0 in a new cluster.' }
      k3s_docker_servers: { type: int, description: 'Number of servers: 1 (SQLite, the default), 3, 5 or 7 (etcd).' }
      k3s_docker_image: { type: str, description: 'The image. Without a tag, it gets that of k3s_version. Default: rancher/k3s.' }
      k3s_docker_address: { type: str, description: 'The address of the Docker host in the kubeconfig. Default: that of the inventory, or 127.0.0.1 for this machine.' }
      k3s_docker_port: { type: int, description: 'The port of the API on the Docker host. Default: 6443.' }
      k3s_docker_publish: { type: list, elements: str, description: 'More ports of the first server, as for docker run --publish: "8080:80".' }
      k3s_docker_server_args: { type: str, description: 'Arguments of k3s server.' }
      k3s_docker_agent_args: { type: str, description: 'Arguments of k3s agent.' }
      k3s_docker_run_args: { type: str, description: 'Options of docker run for each node, such as --volume or --env.' }
      k3s_docker_timeout: { type: int, default: 300, description: 'Time limit of each wait and each drain, in seconds.' }

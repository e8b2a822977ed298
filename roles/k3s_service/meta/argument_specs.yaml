argument_specs:
  main:
    short_description: Configures and runs k3s on one host. k3s_server and k3s_agent use it.
    options:
      k3s_config: { type: dict, required: true, description: The content of /etc/rancher/k3s/config.yaml. }
      k3s_start_timeout: { type: int, default: 300, description: 'Time limit for starting the service, in seconds.' }
      k3s_ready_timeout: { type: int, default: 300, description: 'Time limit until the node is Ready, in seconds.' }
      k3s_endpoint_timeout: { type: int, default: 30, description: 'Seconds to wait for the cluster to respond at api_endpoint before k3s is started on a new node.' }

argument_specs:
  main:
    short_description: Installs, configures and runs k3s on one host.
    options:
      k3s_config: { type: dict, required: true, description: The content of /etc/rancher/k3s/config.yaml. }
      k3s_start_timeout: { type: int, default: 600, description: 'Time limit for starting the service, in seconds.' }
      k3s_ready_timeout: { type: int, default: 300, description: 'Time limit until the node is Ready, in seconds.' }
      k3s_endpoint_timeout: { type: int, default: 30, description: 'Seconds to wait for the cluster to respond at api_endpoint before k3s is started on a new node.' }
  binary:
    short_description: Installs a k3s version next to the running one.
    options:
      airgap_dir: { type: path, context: { distribution: any }, description: 'Directory on your machine with the files of a k3s version, or with a subdirectory for each version. Relative paths start in the directory of the inventory.' }
      k3s_mirror: { type: str, default: 'https://github.com/k3s-io/k3s/releases/download', description: 'Base URL of the downloads: <mirror>/<version>/<file>. For another layout, put {version} (v1.37.4+k3s1) or {tag} (v1.37.4-k3s1) into the URL.' }

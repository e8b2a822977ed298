argument_specs:
  main:
    short_description: Installs a k3s agent, and waits until its node is Ready.
    options:
      agent_config_yaml: { type: raw, description: YAML for /etc/rancher/k3s/config.yaml. It overrides the settings of the role. }
      extra_agent_args: { type: str, default: '', description: 'Additional arguments for `k3s agent`. They override agent_config_yaml.' }

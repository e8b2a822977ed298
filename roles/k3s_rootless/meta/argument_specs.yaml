argument_specs:
  main:
    short_description: Runs one k3s server without root. Experimental, as in k3s.
    options:
      k3s_rootless_user: { type: str, description: 'The user who runs k3s; not root. Default: the user who logs in.' }
      k3s_rootless_args: { type: str, default: '', description: 'Additional arguments for k3s server. Do not include the token: every user of the host could read it.' }
      k3s_rootless_environment: { type: dict, default: {}, description: 'Environment of the service: K3S_ROOTLESS_MTU, K3S_ROOTLESS_CIDR, K3S_ROOTLESS_ENABLE_IPV6, K3S_ROOTLESS_PORT_DRIVER, K3S_ROOTLESS_DISABLE_HOST_LOOPBACK.' }
      k3s_rootless_timeout: { type: int, default: 300, description: 'Time limit until the API is ready, in seconds.' }

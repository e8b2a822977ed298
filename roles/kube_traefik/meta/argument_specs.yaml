argument_specs:
  main:
    short_description: Reports how a k3s upgrade affects Traefik, and configures Traefik before its first installation.
    options: {}

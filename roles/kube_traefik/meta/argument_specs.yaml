argument_specs:
  main:
    short_description: Tells what an upgrade of k3s does to Traefik, and configures Traefik before its first installation.
    options: {}

argument_specs:
  main: &main
    short_description: Reboot a node, after its pending updates
    options:
      drain: { type: bool, description: Drain the node first. Otherwise it is only cordoned. }
      min_uptime: { type: int, description: Skip hosts that have been up for fewer seconds. }
      cluster_reboot_timeout: { type: int, description: 'Time limit until the host is available again, in seconds.' }
  plan: *main

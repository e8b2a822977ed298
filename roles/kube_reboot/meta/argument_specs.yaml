argument_specs:
  main: &main
    short_description: Reboots a node, and installs the updates of its packages.
    options:
      drain: { type: bool, description: Drain the node first. Otherwise it is only cordoned. }
      min_uptime: { type: int, description: Skip hosts that have been up for fewer seconds. }
      cluster_reboot_timeout: { type: int, description: 'Time limit until the host is available again, in seconds.' }
  plan: *main
  patch:
    short_description: Lists the pending updates of a node's packages. Its other task files install them.
    options:
      cluster_patch_hold: { type: list, elements: str, default: [], description: 'More packages to hold back; * matches anything.' }

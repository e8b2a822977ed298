argument_specs:
  main: &main
    short_description: Stops, starts or restarts k3s, or reboots its host.
    options:
      power: { type: str, choices: [stopped, started, restarted, rebooted], description: 'The state of k3s, or of the host. Required.' }
      kill: { type: bool, default: false, description: 'With stopped: also stop the containers, and remove their mounts, network namespaces and interfaces.' }
      drain: { type: bool, default: false, description: 'With rebooted: drain the node first. Otherwise it is only cordoned.' }
      min_uptime: { type: int, default: 0, description: 'With rebooted: skip hosts that have been up for fewer seconds.' }
      k3s_stop_timeout: { type: int, default: 120, description: 'Time limit for stopping the service, in seconds. systemd kills a hung k3s after 90.' }
      k3s_start_timeout: { type: int, default: 600, description: 'Time limit for starting the service, in seconds.' }
      k3s_ready_timeout: { type: int, default: 300, description: 'Time limit until the node is Ready, in seconds.' }
      cluster_drain_timeout: { type: int, description: 'Time limit for draining a node, in seconds. Default: the timeout of cluster_drain, or 300.' }
      cluster_reboot_timeout: { type: int, default: 600, description: 'Time limit until the host is available again, in seconds.' }
      k3s_spare_timeout: { type: int, default: 180, description: Seconds to wait until all other etcd members are healthy. }
  plan: *main

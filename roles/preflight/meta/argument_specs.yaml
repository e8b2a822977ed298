argument_specs:
  main:
    short_description: Checks that the hosts can form a cluster, and changes nothing.
    options:
      preflight_skip:
        type: list
        elements: str
        default: []
        choices: [hostname, identity, clock, memory, disk, system, runtime, swap, cgroup, kernel, route, network, networks, servers, files, release, ports, reach, leftovers, endpoint]
        description: Checks to skip. Each problem begins with the name of its check.
      preflight_server_memory_mb: { type: int, default: 1700, context: { place: servers }, description: 'Minimum memory of a server, in MiB.' }
      preflight_agent_memory_mb: { type: int, default: 400, context: { place: agents }, description: 'Minimum memory of an agent, in MiB.' }
      preflight_disk_mb: { type: int, default: 2000, description: 'Minimum free disk space for the data of a new node, in MiB.' }
      preflight_clock_skew_ms: { type: int, default: 2000, description: 'Maximum difference between the clock of a host and the clocks of most other hosts, in milliseconds.' }
      preflight_swap: { type: bool, default: true, description: Whether hosts may use swap. }
      preflight_connect_timeout: { type: int, default: 3, description: Seconds to wait for a connection to another node. }
      preflight_check_config: { type: bool, default: false, description: 'Whether to run `k3s check-config` on hosts that have k3s, and show its findings as warnings. preflight.yaml always does this.' }

argument_specs:
  main:
    short_description: Has the settings and modules that all distributions share.
    options:
      distribution: { type: raw, context: { types: [str], place: first server }, description: 'kubeadm for a kubeadm cluster. With any other value, or none, the cluster is k3s.' }
      server_group: { type: str, default: server, context: { place: all }, description: The group of the servers. }
      agent_group: { type: str, default: agent, context: { place: all }, description: The group of the agents. }
      api_vip: { type: str, description: 'A free IPv4 address in the subnet of the servers. One of them holds it, and balances the API between all.' }
      api_endpoint: { type: str, description: "The address where nodes reach the API: a load balancer, a virtual address or a server. Default is api_vip, or the first server with an API." }
      api_port: { type: int, description: 'The port of api_endpoint. Default: 6443, or 8443 with api_vip.' }
      cluster_context: { type: str, description: 'The name of the cluster, also in kubeconfig. Default: k3s-ansible, or kubernetes with kubeadm.' }
      cluster_ca_dir: { type: path, context: { place: first server }, description: 'Directory on your machine with your own CAs for a new cluster. Relative paths start in the directory of the inventory.' }
      cluster_timeout_factor: { type: int, choices: [1, 2, 3, 4, 5, 10, 20], default: 1, description: 'For slow hosts: multiplies the time limits of all roles, except those that you set yourself.' }
      cluster_facts_timeout: { type: int, default: 30, description: 'Time limit for gathering the facts of a host, in seconds.' }
      cluster_package_lock_timeout: { type: int, default: 600, description: 'How long to wait for the lock of the package manager, in seconds.' }
      cluster_api_timeout: { type: int, default: 60, description: 'How long to repeat a request that the API cannot serve yet, as after a restart, in seconds.' }
      container_runtime: { type: str, choices: [k3s, docker, containerd, crio], description: 'The container runtime. Default is the containerd of k3s, or docker if the configuration of k3s has `docker`; containerd with kubeadm.' }
      cgroup_driver: { type: str, default: auto, choices: [auto, systemd, cgroupfs], description: 'The cgroup driver of kubelet and container runtime. auto: the one in kubelet-arg, else systemd on hosts with systemd.' }
      cluster_node_ip: { type: str, description: 'The address of this node for the other nodes. Default: ansible_host, if it is an address of the host; otherwise one that tsplay chooses and shows.' }
      cluster_node_network: { type: str, description: 'The network for all traffic between nodes, such as 10.0.0.0/24. Each new node uses its address there. Two, separated by a comma, for dual stack.' }
      cluster_node_labels: { type: dict, default: {}, description: 'Labels of the node; null removes one. Other labels stay.' }
      cluster_node_taints: { type: list, elements: str, description: 'The taints of the node, such as key=value:NoSchedule. tsplay removes only those that it has set.' }
      cluster_zone_label: { type: str, default: topology.kubernetes.io/zone, description: 'The label with the zone of a node. Nodes of two zones are never restarted at once.' }
      cluster_node_zone: { type: str, description: 'For a host: its zone, the value of cluster_zone_label.' }
      cluster_node_region: { type: str, description: 'For a host: its region, the value of the label topology.kubernetes.io/region.' }
      cluster_pool_sizes: { type: dict, default: {}, description: 'The number of nodes for groups of agents, by group. The other hosts of such a group are spare, and no playbook joins them.' }
      cluster_agents_at_once: { type: raw, default: 25%, context: { types: [int, str] }, description: 'Maximum number of running agents to restart at the same time: a number or a percentage.' }
      cluster_upgrade_drain: { type: str, default: auto, choices: [auto, always, never], description: 'Whether a node is drained before it is upgraded. auto: when the minor version changes.' }
      cluster_workload_timeout: { type: int, default: 300, description: 'How long a drain or a reboot waits for replacement pods, in seconds. 0 skips these waits.' }
      cluster_drain: { type: dict, default: {}, description: 'Options of every drain: timeout (300 s), pod_selector, force, grace_period, disable_eviction and others of the module k8s_node.' }
      cluster_before_node: { type: path, description: 'Task file to run on a node before it is restarted, upgraded, rebooted or removed. Relative paths start in the directory of the inventory.' }
      cluster_after_node: { type: path, description: 'Task file to run on a node once it is Ready again, or has left the cluster.' }
      cluster_rollback: { type: bool, default: true, description: 'Whether a node gets its previous files back if it does not work with new settings. false keeps the failed state, for debugging.' }
      cluster_network_check: { type: bool, default: true, description: 'Whether a run that joins nodes or changes their firewall checks the traffic to pods across nodes.' }

argument_specs:
  main:
    short_description: Opens the ports between nodes, and enforces the lists of sources.
    options:
      manage_firewall: { type: bool, default: true, description: Whether tsplay configures the firewall. }
      firewall_enable: { type: bool, default: false, description: 'Whether to enable a firewall on hosts without an active one. It allows the SSH port, and is undone if no new login succeeds.' }
      firewall_kind: { type: str, choices: [ufw, firewalld, nftables], description: 'The firewall that firewall_enable enables. Default: the installed one, otherwise the default of the distribution.' }
      firewall_confirm_timeout: { type: int, description: 'Seconds after which a host turns a newly enabled firewall off, unless a new login has succeeded. Default: 45, plus 1 for every 4 hosts.' }
      firewall_api_from: { type: list, elements: str, default: [], description: 'Addresses and networks that may use the API, or any.' }
      firewall_node_ports_from: { type: list, elements: str, default: [], description: 'Addresses and networks that may use the node ports of Services, or any.' }
      firewall_web_from: { type: list, elements: str, default: [], description: 'Addresses and networks that may use ports 80 and 443, or any.' }
      firewall_close_overlay: { type: bool, description: 'Whether only nodes may reach the port of the VXLAN overlay. Default: on the nodes of a new cluster that have a public address and no firewall.' }
      firewall_between_nodes: { type: list, elements: str, default: [], description: 'Additional ports to allow between nodes, for other network plugins: 179/tcp, 4789/udp.' }
      firewall_node_networks: { type: list, elements: str, default: [], description: 'Networks whose hosts all count as nodes. One rule then serves any number of nodes.' }

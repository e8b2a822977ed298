manage_firewall: true
firewall_enable: false
firewall_kind: null
firewall_confirm_timeout: <%= (45 + Math.ceil(ansible_play_hosts.length / 4)) * cluster_timeout_factor %>
firewall_api_from: []
firewall_node_ports_from: []
firewall_web_from: []
firewall_close_overlay: null
firewall_between_nodes: []
firewall_node_networks: []

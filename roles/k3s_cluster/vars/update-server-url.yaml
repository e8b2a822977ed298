# A server must point to another server, or it could not find the cluster after losing its data. The last one points to itself.
k3s_new_server: <%= k3sNewServer({ kube_removal, inventory_hostname }) %>
k3s_new_server_address: >-
  <%= kube_addresses[k3s_new_server].includes(':') ? '[' + kube_addresses[k3s_new_server] + ']' : kube_addresses[k3s_new_server] %>
# Used to match a setting, flag or environment variable that points to a removed server, by name or by address.
k3s_removed_addresses: <%= k3sLeavingAddresses({ kube_removal, kube_addresses, hostvars }) %>
k3s_removed_server_pattern: >-
  (?<before>(?:^server:|K3S_URL=|--server|[\s'"]-s)[\s'"=\\]*https://)\[?(?:<%= k3s_removed_addresses.map(address => address.replace(/[.*+?^()|[\]\\]/g, '\\$&')).join('|') %>)\]?(?=[:/'"\s]|$)

k3s_adopt_servers: >-
  <%= k3s_servers.flatMap(host => [...kube_server_names[host], ...k3sOwnNames(hostvars[host].kube_own_facts)]) %>
k3s_listed_nodes: >-
  <%= k3sListedNodes({ k3s_node_list_result: vars.k3s_node_list_result, inventory_hostname, k3s_node_name }) %>

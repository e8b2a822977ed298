# The hosts of the cluster. Playbooks that add or remove nodes override this with the list after the change.
api_vip_nodes: <%= kube_members %>
api_vip_servers: <%= kube_api_servers.filter(host => api_vip_nodes.includes(host)) %>
# The address of each server in the network of api_vip; null if it is unknown.
api_vip_addresses: <%= apiVipAddresses({ api_vip, api_vip_servers, hostvars, kube_addresses }) %>
api_vip_servers_without_address: <%= api_vip_servers.filter(host => api_vip_addresses[host] === null) %>
api_vip_link: <%= apiVipLink({ api_vip, facts }) %>
api_vip_peers: <%= api_vip_servers.filter(host => host !== inventory_hostname).map(host => api_vip_addresses[host]) %>
api_vip_problem: <%= apiVipProblem({ api_vip, api_port, facts, kube_ports, kube_addresses }) %>

api_vip_services:
  - { name: tsplay-haproxy, package: haproxy, src: haproxy.cfg.ejs, config: /etc/haproxy/tsplay-api.cfg }
  - { name: tsplay-keepalived, package: keepalived, src: keepalived.conf.ejs, config: /etc/keepalived/tsplay-api.conf }

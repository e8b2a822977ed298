# Settings of every distribution. The names that begin with k3s_ are older than this role.
server_group: server
agent_group: agent
api_vip: null
api_endpoint: <%= api_vip ?? vars[kube_distribution + '_default_endpoint'] %>
api_port: "<%= api_vip === null ? vars[kube_distribution + '_default_port'] : 8443 %>"
cluster_context: <%= vars[kube_distribution + '_default_name'] %>
container_runtime: <%= vars[kube_distribution + '_runtime_default'] %>
cgroup_driver: auto
cluster_ca_dir: null

k3s_node_ip: null
k3s_node_labels: {}
k3s_node_taints: null
k3s_zone_label: topology.kubernetes.io/zone
k3s_zone: null
k3s_region: null
k3s_pool_sizes: {}

k3s_agents_at_once: 25%
k3s_upgrade_drain: auto
k3s_drain: {}
k3s_before_node: null
k3s_after_node: null

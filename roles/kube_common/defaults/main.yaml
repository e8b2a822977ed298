# Settings shared by all distributions.
server_group: server
agent_group: agent
api_vip: null
api_endpoint: <%= api_vip ?? vars[kube_distribution + '_default_endpoint'] %>
api_port: "<%= api_vip === null ? vars[kube_distribution + '_default_port'] : 8443 %>"
cluster_context: <%= vars[kube_distribution + '_default_name'] %>
container_runtime: <%= vars[kube_distribution + '_runtime_default'] %>
cgroup_driver: auto
cluster_ca_dir: null
cluster_timeout_factor: 1
cluster_facts_timeout: <%= 30 * cluster_timeout_factor %>
cluster_package_lock_timeout: <%= 600 * cluster_timeout_factor %>
cluster_api_timeout: <%= 60 * cluster_timeout_factor %>

cluster_node_ip: <%= vars.k3s_node_ip ?? kube_found_addresses[inventory_hostname]?.node_ip ?? null %>
cluster_node_network: null
cluster_node_labels: {}
cluster_node_taints: null
cluster_zone_label: topology.kubernetes.io/zone
cluster_node_zone: null
cluster_node_region: null
cluster_pool_sizes: {}

cluster_agents_at_once: 25%
cluster_upgrade_drain: auto
cluster_drain: {}
cluster_workload_timeout: <%= 300 * cluster_timeout_factor %>
cluster_before_node: null
cluster_after_node: null
cluster_rollback: true
cluster_network_check: true

# Internal: apply.yaml sets this. It removes what left the inventory.
kube_applies: false
# Internal: the survey sets this.
kube_found_addresses: {}

# Internal: the playbooks and the tasks set these.
kube_phase: null
kube_cluster_info: null
kube_assumed_gone: []

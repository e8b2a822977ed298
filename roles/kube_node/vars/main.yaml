kube_listed_nodes: "<%= vars.kube_node_list?.rc === 0 ? fromJson(vars.kube_node_list.stdout).items : [] %>"

# The server to run kubectl on. Prefers a server other than this host, which is about to restart.
kube_other_api_host: <%= kube_api_servers.find(host => host !== inventory_hostname && ansible_play_hosts_all.includes(host)) ?? kube_kubectl_host %>
# A node that was cordoned by someone else stays cordoned.
kube_node_previous_state: <%= vars.kube_node_before?.node ?? null %>
kube_should_uncordon: >-
  <%= kube_node_previous_state !== null && (!kube_node_previous_state.unschedulable || kube_node_previous_state.labels['tsplay.dev/cordoned'] === 'upgrade') %>

kube_hooks: >-
  <%= kubeHooks({ cluster_before_node, cluster_after_node, inventory_dir: vars.inventory_dir }) %>

kube_marks:
  labels: <%= kube_wanted_labels %>
  taints: <%= cluster_node_taints %>
  ownTaints: <%= kube_own_taints %>
  origin: <%= kube_origin %>
  prunes: <%= kube_applies %>
kube_mark_changes: <%= kubeMarkChanges(kube_known_node, kube_marks) %>

# The server to run kubectl on. Prefers a server other than this host, which is about to restart. A turn has its own choice.
kube_other_api_host: <%= kube_api_servers.find(host => host !== inventory_hostname && ansible_play_hosts_all.includes(host)) ?? kube_kubectl_host %>
kube_drain_options: "<%= kubeDrainOptions({ kube_drain, cluster_drain_timeout: vars.cluster_drain_timeout ?? null }) %>"
kube_batch_nodes: <%= kubeBatchNodes(vars.kube_plan, kube_phase, ansible_play_batch, kube_state) %>
kube_awaits_workloads: "<%= !ansible_check_mode && cluster_workload_timeout > 0 %>"

kube_hooks: >-
  <%= kubeHooks({ cluster_before_node, cluster_after_node, inventory_dir: vars.inventory_dir }) %>

kube_label_nodes: <%= [...kube_kubectl_argv, 'label', 'nodes', '--overwrite', `--request-timeout=${30 * cluster_timeout_factor}s`] %>
kube_unfinished_note: <%= vars.kube_open_checks?.[inventory_hostname]?.note ?? null %>

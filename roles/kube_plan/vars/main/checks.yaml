kube_check_labels: { resource: nodes, kubectl: <%= kube_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
kube_unfinished_note: <%= vars.kube_open_checks?.[inventory_hostname]?.note ?? null %>

kube_turn: <%= kube_planned_turn ?? vars.kube_own_turn %>
kube_ready_timeout: <%= vars[kube_distribution + '_ready_timeout'] ?? 300 * cluster_timeout_factor %>
kube_saves: <%= kube_checkpoint !== null && !ansible_check_mode %>

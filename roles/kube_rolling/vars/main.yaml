kube_turn: <%= kube_planned_turn ?? vars.kube_own_turn %>
kube_ready_timeout: <%= vars[kube_distribution + '_ready_timeout'] ?? 300 * cluster_timeout_factor %>
kube_saves: <%= kube_checkpoint !== null && !ansible_check_mode %>

kube_tracks_controllers: <%= kube_controllers !== null && kube_is_server && !ansible_check_mode %>
kube_unproven_servers: <%= kubeUnprovenServers(kube_servers, hostvars) %>
kube_looks: <%= kubeLooks(vars.kube_looked) %>
kube_proof_limits:
  lead: <%= 30 * cluster_timeout_factor %>
  run: <%= 10 * cluster_timeout_factor %>
  timeout: <%= Math.max(kube_ready_timeout, 120 * cluster_timeout_factor) %>
kube_repeats_proof: <%= kubeRepeatsProof(kube_unproven_servers, hostvars, vars.kube_proof, kube_looks) %>

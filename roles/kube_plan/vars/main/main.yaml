kube_plan_arguments:
  spec: <%= kube_spec %>
  state: <%= kube_state %>
  request: <%= kube_request %>
  absent: <%= vars.kube_absences?.agents ?? [] %>
  stage: <%= kube_plan_stage %>
  discard_volumes: <%= kube_discards.discardVolumes %>
  discard_claims: <%= kube_discards.discardClaims %>
  force_drain: <%= vars.cluster_force_drain ?? false %>
  approved: <%= vars.tsplay_approved ?? omit %>

# The same, with what again.yaml has read.
kube_full_arguments: "<%= { ...kube_plan_arguments, volumes: vars.kube_volume_list?.volumes, moves: vars.kube_volume_moves?.plan, pods: vars.kube_pod_list?.pods, workloads: vars.kube_pod_list?.workloads, metrics: kube_metrics } %>"
kube_move_request: "<%= { ...kubeLeavingNodes(kube_request), ...kube_discards } %>"
kube_metrics: "<%= (vars.kube_metric_list?.results ?? []).map(each => ({ host: each.item, text: each.text })) %>"

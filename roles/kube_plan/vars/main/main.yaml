kube_plan_arguments:
  spec: <%= kube_spec %>
  state: <%= kube_state %>
  request: <%= kube_request %>
  absent: <%= vars.kube_absences?.agents ?? [] %>
  stage: <%= kube_plan_stage %>
  discard_volumes: <%= vars.discard_volumes ?? false %>
  force_drain: <%= vars.cluster_force_drain ?? false %>
  approved: <%= vars.tsplay_approved ?? omit %>

# The same, with what again.yaml has read.
kube_full_arguments: "<%= { ...kube_plan_arguments, volumes: vars.kube_volume_list?.volumes, pods: vars.kube_pod_list?.pods, workloads: vars.kube_pod_list?.workloads, metrics: kube_metrics } %>"
kube_metrics: "<%= (vars.kube_metric_list?.results ?? []).map(each => ({ host: each.item, text: each.text })) %>"

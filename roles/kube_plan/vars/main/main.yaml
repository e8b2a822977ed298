kube_plan_arguments:
  spec: <%= kube_spec %>
  state: <%= kube_state %>
  request: <%= kube_request %>
  absent: <%= vars.kube_absences?.agents ?? [] %>
  stage: <%= kube_plan_stage %>
  discard_volumes: <%= vars.discard_volumes ?? false %>
  force_drain: <%= vars.cluster_force_drain ?? false %>
  approved: <%= vars.tsplay_approved ?? omit %>

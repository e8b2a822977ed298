# The callers set run_once, but each host must be added to its group.
- import_role: { name: kube_scale }
  run_once: false

- name: Set the legacy plan variables
  set_fact:
    k3s_view: { answering: <%= kube_scale.answering %>, nodes: <%= kube_scale.nodes %> }
    k3s_scaling:
      ally: <%= kube_scale.api_host %>
      endpoint: <%= kube_scale.join_address %>
      coming: <%= kube_scale.join %>
      leaving: <%= kube_scale.leave %>
      staying: <%= kube_scale.stay %>
      spares: <%= kube_scale.idle %>
      strangers: <%= kube_scale.unlisted %>
      pruned: "<%= k3s_scale_prune ? kube_scale.unlisted : [] %>"

# The callers set run_once, but each host must enter its group.
- import_role: { name: k3s_scale }
  run_once: false

- name: Set the former variables of the plan
  set_fact:
    k3s_view: { answering: <%= k3s_scale.answering %>, nodes: <%= k3s_scale.nodes %> }
    k3s_scaling:
      ally: <%= k3s_scale.api_host %>
      endpoint: <%= k3s_scale.join_address %>
      coming: <%= k3s_scale.join %>
      leaving: <%= k3s_scale.leave %>
      staying: <%= k3s_scale.stay %>
      spares: <%= k3s_scale.idle %>
      strangers: <%= k3s_scale.unlisted %>
      pruned: "<%= k3s_scale_prune ? k3s_scale.unlisted : [] %>"

- include_role: { name: kube_cluster, tasks_from: volumes }
  vars: { kube_volumes_host: <%= kube_api_host %> }
  when: kube_answers.length > 0 && kube_declared_sizes.length > 0

- include_role: { name: kube_remove, tasks_from: read-leaving }
  vars: { kube_leaving_reader: <%= kube_api_host %> }
  when: [toBool(vars.prune_nodes ?? false), kube_answers.length > 0]

- import_tasks: prune/find.yaml

- include_tasks: prune/await.yaml
  when: [toBool(vars.prune_nodes ?? false), kube_blocking_nodes.length > 0]

- name: Name the nodes that stay
  kube_plan_extras: { code: unlisted, warnings: <%= kube_departures.warnings %> }
  run_once: true

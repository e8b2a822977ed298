# Sets kube_membership, and creates the groups kube_join, kube_leave, kube_stay and kube_idle for later plays.
- include_role: { name: kube_cluster, tasks_from: volumes }
  vars: { kube_volumes_host: <%= kube_api_host %> }
  when:
    - kube_answers.length > 0 && kube_operation.removes !== 'named'
    - cluster_scale_replicas !== null || kube_declared_sizes.length > 0

- include_tasks: members/read-leaving.yaml
  vars: { kube_leaving_reader: <%= kube_api_host %> }
  when: [toBool(vars.prune_nodes ?? false), kube_answers.length > 0]

- include_tasks: members/read-spares.yaml
  when: kube_answers.length > 0 && kube_operation.removes !== 'departed'

- import_tasks: members/choose.yaml

- include_tasks: members/await.yaml
  when: [toBool(vars.prune_nodes ?? false), kube_blocking_nodes.length > 0]

- name: Name the nodes that stay
  kube_plan_extras: { code: unlisted, warnings: <%= kube_membership.kept %> }
  run_once: true
  when: kube_membership.kept.length > 0

- name: Group the hosts by planned action
  group_by: { key: <%= item %> }
  loop: <%= kubeMemberGroups(kube_membership, kube_operation, inventory_hostname) %>

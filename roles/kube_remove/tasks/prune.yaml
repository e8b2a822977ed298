# These nodes must leave before the joins, but they stay Ready for a while after their hosts have gone down.
- name: Read the cluster once the dead nodes are NotReady
  when: [toBool(vars.prune_nodes ?? false), kube_blocking_nodes.length > 0]
  block:
    - name: Wait until the former nodes stop reporting
      kube_silent_nodes: { nodes: <%= kube_blocking_nodes %>, kubectl: <%= kube_kubectl %>, timeout: <%= vars.cluster_not_ready_timeout ?? 90 * cluster_timeout_factor %> }
      delegate_to: <%= kube_api_host %>
      run_once: true

    - include_role: { name: kube_cluster, tasks_from: survey/api }

- include_role: { name: kube_cluster, tasks_from: volumes }
  vars: { kube_volumes_host: <%= kube_api_host %> }
  when: kube_answers.length > 0 && kube_declared_sizes.length > 0

- name: Find the nodes that the inventory no longer wants
  kube_departures:
    answers: <%= kube_answers %>
    hosts: <%= kube_inventory_hosts %>
    groups: <%= groups %>
    sizes: <%= kube_declared_sizes %>
    volumes: <%= vars.kube_volume_list?.volumes ?? [] %>
    cluster: <%= cluster_context %>
    prune: <%= vars.prune_nodes ?? false %>
    limit: "<%= vars.ansible_limit ? ansible_play_hosts_all : null %>"
  run_once: true
  register: kube_departures

- name: Name the nodes that stay
  kube_plan_extras: { code: unlisted, warnings: <%= kube_departures.warnings %> }
  run_once: true

# Puts the hosts that cluster_pool_sizes does not need, and those that scale has left out, into the group kube_spare.
- include_role: { name: kube_cluster, tasks_from: survey/ensure }
  when: kube_cluster_info === null

- include_tasks: read-spares.yaml
  when: [kube_answers.length > 0, kube_may_have_spares]

- name: Check the hosts for an installation if no server responds
  stat: { path: <%= kube_paths.config_file %> }
  ignore_unreachable: true
  when: kube_answers.length === 0 && kube_declared_sizes.length > 0
  register: kube_pool_config

- name: Choose the spare hosts
  vars: { tsplay_topic: overview }
  kube_membership:
    removes: none
    answers: <%= kube_answers %>
    hosts: <%= kube_inventory_hosts %>
    groups: <%= groups %>
    sizes: <%= kube_declared_sizes %>
    installed: <%= kubeInstalledHosts({ kube_nodes, hostvars }) %>
    spares: "<%= !kube_may_have_spares ? {} : kube_answers.length > 0 ? vars.kube_spare_record : null %>"
    untouched: <%= kubeUntouchedHosts(kube_agents, hostvars) %>
  run_once: true
  register: kube_pools

- name: Name the spare hosts
  debug: { msg: "spare hosts: <%= kubeHostList(kube_pools.spare) %>" }
  run_once: true
  when: kube_pools.spare.length > 0 && vars.tsplay_result !== true

# Uses add_host rather than group_by, because --limit may exclude these hosts.
- name: Exclude the spare hosts
  add_host: { name: <%= item %>, groups: kube_spare }
  loop: <%= kube_pools.spare %>
  changed_when: false

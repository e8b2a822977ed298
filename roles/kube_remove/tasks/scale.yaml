- include_role: { name: kube_cluster, tasks_from: volumes }
  vars: { kube_volumes_host: '<%= kube_answers[0].host %>' }
  when: kube_answers.length > 0 && (cluster_scale_replicas !== null || kube_declared_sizes.length > 0)

- name: Plan which hosts join and leave
  vars: { tsplay_topic: overview }
  kube_scale_plan:
    answers: <%= kube_answers %>
    errors: <%= kube_answer_errors %>
    hosts: <%= kube_inventory_hosts %>
    groups: <%= groups %>
    server_group: <%= server_group %>
    agent_group: <%= agent_group %>
    sizes: <%= kube_declared_sizes %>
    volumes: <%= vars.kube_volume_list?.volumes ?? [] %>
    limit: "<%= vars.ansible_limit || groups.tsplay_skipped ? ansible_play_hosts_all : omit %>"
    pool: <%= cluster_scale_pool %>
    replicas: <%= cluster_scale_replicas %>
    replacement: <%= vars.kube_replacement ?? omit %>
    prune: <%= cluster_scale_prune %>
    release: <%= kube_requested_release %>
    external_database: <%= kube_external_database %>
    endpoint: <%= api_endpoint %>
  run_once: true
  register: kube_scale

# Creates the groups kube_join, kube_leave, kube_stay and kube_idle for later plays.
- name: Group the hosts by planned action
  group_by: { key: "kube_<%= kube_scale.action[inventory_hostname] %>" }
  when: kube_scale.action[inventory_hostname] !== undefined

- import_role: { name: kube_remove, tasks_from: query-nodes }

- name: Plan the replacement
  vars: { tsplay_topic: overview }
  kube_replacement_plan:
    answers: <%= kube_answers %>
    errors: <%= kube_answer_errors %>
    hosts: <%= kube_inventory_hosts %>
    groups: <%= groups %>
    server_group: <%= server_group %>
    sizes: <%= kube_declared_sizes %>
    pool: <%= cluster_scale_pool %>
    replicas: <%= cluster_scale_replicas %>
    old: <%= cluster_scale_old %>
    active: <%= ansible_play_hosts %>
    joined: <%= vars.kube_scale !== undefined && !ansible_check_mode %>
  run_once: true
  register: kube_replacement

- import_role: { name: kube_remove, tasks_from: plan }
  vars: { cluster_remove_names: "<%= kube_replacement.leave.map(name => 'host/' + name) %>" }

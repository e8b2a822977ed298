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
    leaving: <%= vars.kube_leaving_record?.stdout ?? '' %>
  run_once: true
  register: kube_departures

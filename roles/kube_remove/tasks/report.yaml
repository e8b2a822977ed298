- import_tasks: query-nodes.yaml

- name: Show the nodes and the remaining steps
  kube_removal_report:
    answers: <%= kube_answers %>
    hosts: <%= kube_inventory_hosts %>
    removed: <%= kube_removed_nodes %>
    unreachable: <%= kube_not_cleaned %>
    distribution: <%= kube_distribution %>
    endpoint: <%= api_endpoint %>
  run_once: true
  when: "!ansible_check_mode"

- import_tasks: query-nodes.yaml
  when: "!ansible_check_mode"

- name: Show the nodes and the remaining steps
  kube_removal_report:
    answers: <%= kube_answers %>
    hosts: <%= kube_inventory_hosts %>
    removed: <%= kube_removed_nodes %>
    unreachable: <%= kube_removed_nodes.map(node => node.host).filter(host => host !== null && hostvars[host].kube_leaving_facts?.unreachable === true) %>
    returning: <%= vars.kube_returning ?? null %>
    distribution: <%= kube_distribution %>
    endpoint: <%= api_endpoint %>
  run_once: true
  when: "!ansible_check_mode"

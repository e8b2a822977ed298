- import_role: { name: kube_node, tasks_from: check }

- name: Plan the removal
  kube_removal_plan:
    answers: <%= kube_answers %>
    errors: <%= kube_answer_errors %>
    hosts: <%= kube_inventory_hosts %>
    names: <%= cluster_remove_names.map(String) %>
    force: <%= cluster_remove_force %>
  run_once: true
  register: kube_removal

- name: Read the labels of cordoned nodes
  k8s_node: { name: <%= item %>, kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= kube_removal.api_host %>
  loop: <%= kube_removal.nodes.filter(node => node.cordoned).map(node => node.name) %>
  run_once: true
  register: kube_cordons

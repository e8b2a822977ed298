- import_role: { name: kube_node, tasks_from: check }

- include_role: { name: kube_volumes }
  vars: { kube_volumes_host: '<%= kube_answers[0].host %>' }
  when: kube_answers.length > 0 && cluster_remove_names.length + kube_remove_idle.length > 0

- name: Plan the removal
  kube_removal_plan:
    answers: <%= kube_answers %>
    errors: <%= kube_answer_errors %>
    hosts: <%= kube_inventory_hosts %>
    names: <%= cluster_remove_names.map(String) %>
    force: <%= cluster_remove_force %>
    idle: <%= kube_remove_idle %>
    volumes: <%= vars.kube_volume_list?.volumes ?? [] %>
    discard: <%= toBool(vars.discard_volumes ?? false) %>
    before_joins: <%= vars.kube_replacement !== undefined && (vars.kube_scale === undefined || ansible_check_mode) %>
  run_once: true
  register: kube_removal

- name: Read the labels of cordoned nodes
  k8s_node: { name: <%= item %>, kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= kube_removal.api_host %>
  loop: <%= kube_removal.nodes.filter(node => node.cordoned).map(node => node.name) %>
  run_once: true
  register: kube_cordons

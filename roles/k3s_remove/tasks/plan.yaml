- import_role: { name: k3s_cluster, tasks_from: check-drain }

- name: Plan the removal
  k3s_removal_plan:
    answers: <%= k3s_answers %>
    errors: <%= k3s_answer_errors %>
    hosts: <%= k3s_inventory_hosts %>
    names: <%= k3s_remove_names.map(String) %>
    force: <%= k3s_remove_force %>
  run_once: true
  register: k3s_removal

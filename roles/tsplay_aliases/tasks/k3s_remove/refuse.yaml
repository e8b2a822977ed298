# Not plan.yaml: if the caller skips this file, a skipped task must not replace the caller's k3s_removal.
- import_role: { name: k3s_cluster, tasks_from: check-drain }

- name: Plan the removal
  k3s_removal_plan:
    answers: <%= k3s_answers %>
    errors: <%= k3s_answer_errors %>
    hosts: <%= k3s_inventory_hosts %>
    names: <%= k3s_remove_names.map(String) %>
    force: <%= k3s_remove_force %>
  register: k3s_planned_removal

- name: Set the former variables of the removal
  set_fact:
    k3s_view: { answering: <%= k3s_planned_removal.answering %>, nodes: <%= k3s_planned_removal.nodes %> }
    k3s_removal: "<%= combine(k3s_planned_removal, { ally: k3s_planned_removal.api_host, leaving: k3s_planned_removal.leave }) %>"

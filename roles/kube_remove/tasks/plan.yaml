- import_role: { name: kube_node, tasks_from: check }

- name: Find the nodes to remove
  kube_removal_plan:
    answers: <%= kube_answers %>
    errors: <%= kube_answer_errors %>
    hosts: <%= kube_remove_hosts %>
    names: <%= cluster_remove_names.map(String) %>
  run_once: true
  register: kube_removal

- include_role: { name: kube_backup, tasks_from: on-server }
  when: kube_leaving_node !== null || (vars.kube_membership?.idle ?? []).includes(inventory_hostname)

# A replacement plans the removal before and after the joins. Check mode has joined nothing by then.
- name: List the changes of the removal
  set_fact: { kube_removal_request: "<%= kubeRemovalRequest(kube_removal.leave, hostvars, kube_removal_options) %>" }
  vars:
    # That plan has the joins, and the spare hosts with leftovers.
    kube_keeps_first_plan: <%= vars.kube_after_joins === true && vars.kube_operation?.removes === 'surplus' %>
    kube_removal_options:
      scale: "<%= vars.kube_operation?.changes === 'joins' && !kube_keeps_first_plan ? vars.kube_membership : null %>"
      earlier: "<%= ansible_check_mode && kube_joining.length > 0 && !kube_keeps_first_plan ? hostvars[kube_joining[0]].kube_join_phases : [] %>"
      wipes: <%= kube_remove_wipes %>
      force: <%= cluster_remove_force %>
      beforeJoins: <%= kube_remove_before_joins %>
  run_once: true

# The rules are in lib/plan/rules/: volumes, quorum, ownership, skipped and approval.
- name: Refuse a removal that loses a volume or the quorum, or that was not approved
  import_role: { name: kube_plan, tasks_from: make }
  vars: { kube_request: <%= kube_removal_request %> }

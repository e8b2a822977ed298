# The callers have read only the servers, and set run_once.
- import_role: { name: kube_ownership }
  become: true
  run_once: false
  when: vars.kube_owner === undefined

# Uses include_tasks, so that kube_removal is not overwritten with a skipped result if the caller skips this file.
- include_tasks: plan.yaml

- name: Set the legacy removal variables
  set_fact:
    k3s_view: { answering: <%= kube_removal.answering %>, nodes: <%= kube_removal.nodes %> }
    k3s_removal: "<%= combine(kube_removal, { ally: kube_removal.api_host, leaving: kube_removal.leave }) %>"

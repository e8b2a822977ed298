# An include: if the caller skips this file, no skipped task replaces kube_removal.
- include_tasks: plan.yaml

- name: Set the former variables of the removal
  set_fact:
    k3s_view: { answering: <%= kube_removal.answering %>, nodes: <%= kube_removal.nodes %> }
    k3s_removal: "<%= combine(kube_removal, { ally: kube_removal.api_host, leaving: kube_removal.leave }) %>"

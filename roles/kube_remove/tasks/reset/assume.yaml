# For a pass that only checks whether these hosts can join after their reset.
- name: Assume that the host is empty
  kube_assume_empty: { facts: <%= facts %>, installation: <%= kube_installation %> }

- name: Skip the checks for what the reset removes
  set_fact: { preflight_skip: "<%= [...vars.preflight_skip ?? [], 'ports', 'leftovers'] %>" }

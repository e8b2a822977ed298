# Adds the phases in kube_joins to the plan of the removals.
- name: Store the joins
  set_fact: { kube_join_phases: <%= kube_joins %> }
  run_once: true

- import_tasks: make.yaml
  vars:
    kube_request: "<%= { ...kube_earlier_request, converges: true, phases: [...kube_earlier_request.phases, ...kube_joins] } %>"
    kube_earlier_request: "<%= vars.kube_removal_request ?? { phases: [] } %>"

# Adds the phases in kube_joins to the plan of the removals.
- name: Store the joins
  set_fact: { kube_join_phases: <%= kube_joins %> }
  run_once: true

- import_tasks: make.yaml
  vars:
    kube_request: "<%= { ...kube_earlier_request, converges: true, phases: [...kube_earlier_request.phases, ...kube_joins] } %>"
    kube_earlier_request: "<%= vars.kube_removal_request ?? { phases: [] } %>"

# The next survey of a joined host clears kube_plan.
- name: Keep the plan of the joins
  set_fact: { kube_join_plan: <%= kube_plan %> }
  run_once: true

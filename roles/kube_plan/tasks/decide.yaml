# Sets kube_plan for the changes in kube_request, or refuses them.
- name: Plan the changes
  kube_plan: <%= kube_plan_arguments %>
  run_once: true
  any_errors_fatal: true
  register: kube_plan

- include_tasks: again.yaml
  when: kube_plan.needs.length > 0

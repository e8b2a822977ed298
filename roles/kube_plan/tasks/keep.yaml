# Keeps the plan for the summary, because the playbook makes another one.
- name: Keep the plan
  set_fact: { kube_earlier_plans: "<%= [...vars.kube_earlier_plans ?? [], kube_plan] %>" }
  run_once: true

- name: Find what the disabled components take with them
  k3s_disabled_components: "<%= { ...k3s_disabling, data_dir: facts.k3s.data_dir, kubectl: k3s_kubectl, timeout: k3s_query_timeout } %>"
  register: k3s_components

- name: Refuse to lose objects with a component
  fail: { code: data-loss, msg: <%= k3s_component_plan.refusal %> }
  run_once: true
  any_errors_fatal: true
  when: k3s_component_plan.refusal !== null

- name: Plan the removal of the components
  kube_plan_extras: { code: disabled-component, delete: <%= k3s_component_plan.delete %>, warnings: <%= k3s_component_plan.warnings %>, risks: <%= k3s_component_plan.warnings %> }
  run_once: true
  when: k3s_component_plan.warnings.length > 0

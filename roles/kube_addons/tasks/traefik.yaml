- name: Compare the values of Traefik with its chart
  kube_traefik_info:
    upgrades: <%= kube_traefik_upgrades %>
    answers: <%= kube_api_host !== null %>
    values: <%= kube_traefik_values %>
    kubectl: <%= kube_kubectl %>
  delegate_to: <%= kube_traefik_host %>
  run_once: true
  when: kube_traefik_charts.length > 0 && (kube_traefik_upgrades || kube_traefik_values !== null)
  register: kube_traefik_before

- name: Check that the upgrade keeps the restrictions of Traefik
  fail: { code: wrong-setting, problems: <%= kube_traefik_before.problems %> }
  run_once: true
  when: kube_traefik_before.problems?.length > 0

- name: Add the warnings about Traefik to the plan
  kube_plan_extras: { code: traefik, warnings: <%= kube_traefik_before.before.warnings %>, risks: <%= kube_traefik_before.before.risks %> }
  run_once: true
  when: kube_traefik_before.before?.warnings.length > 0 && (ansible_check_mode || !kube_traefik_before.may_change)

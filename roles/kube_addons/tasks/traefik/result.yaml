- name: Report the chart of Traefik
  when: vars.kube_traefik_before?.may_change === true
  run_once: true
  block:
    - name: Wait for the chart of Traefik
      kube_traefik_info:
        former: <%= kube_traefik_before.version %>
        wait_timeout: "<%= kube_traefik_applies ? 0 : Number(vars.cluster_addons_wait_timeout ?? 300 * cluster_timeout_factor) %>"
        kubectl: <%= kube_kubectl %>
      delegate_to: <%= kube_traefik_host %>
      register: kube_traefik_after

    - name: Show the versions of the chart
      set_summary: { title: Traefik, lines: <%= kube_traefik_after.after.lines %> }
      when: kube_traefik_after.after.lines.length > 0

    - name: Warn of the new chart
      kube_plan_extras: { code: traefik, warnings: <%= kube_traefik_after.after.warnings %> }
      when: kube_traefik_after.after.warnings.length > 0

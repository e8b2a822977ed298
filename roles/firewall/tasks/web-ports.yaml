- name: Read the ports of the ingress
  command:
    argv: "<%= [...kube_kubectl_argv, 'get', 'services', '-A', '-o', firewall_columns, `--request-timeout=${10 * cluster_timeout_factor}s`] %>"
  vars:
    firewall_columns: 'jsonpath={range .items[?(@.spec.type=="LoadBalancer")]}{.spec.ports}{"\n"}{end}'
  delegate_to: <%= kube_api_host ?? kube_kubectl_host %>
  run_once: true
  check_mode: false
  changed_when: false
  failed_when: false
  ignore_unreachable: true
  register: firewall_services
  until: "!kubeLacksIngressPorts(firewall_services, vars.firewall_awaits_ingress, vars.firewall_awaits_api) || firewall_services.attempts >= cluster_timeout_factor * 60"
  retries: <%= 60 * cluster_timeout_factor %>
  delay: 3

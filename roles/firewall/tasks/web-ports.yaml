- name: Read the ports of the ingress
  kube_list: { resource: services, fields: [spec.type, spec.ports], required: false, kubectl: <%= kube_kubectl %>, timeout: <%= 10 * cluster_timeout_factor %> }
  delegate_to: <%= kube_api_host ?? kube_kubectl_host %>
  run_once: true
  failed_when: false
  ignore_unreachable: true
  register: firewall_services
  until: "!kubeLacksIngressPorts(firewall_services, vars.firewall_awaits_ingress, vars.firewall_awaits_api) || firewall_services.attempts >= cluster_timeout_factor * 60"
  retries: <%= 60 * cluster_timeout_factor %>
  delay: 3

- name: Read the record of the spare hosts
  kube_record: { name: tsplay-spares, required: false, kubectl: "<%= hostvars[kube_api_host].kube_kubectl %>", timeout: <%= 10 * cluster_timeout_factor %> }
  delegate_to: <%= kube_api_host %>
  run_once: true
  register: kube_spare_record

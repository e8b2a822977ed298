- name: Read the settings and logs
  kube_evidence: &evidence
    config: <%= kube_paths.config %>
    data: <%= kube_data_dir %>
    bin: <%= kube_paths.bin %>
    timeout: <%= 10 * cluster_timeout_factor %>
  ignore_errors: true
  register: kube_bundle_node

- name: Read the settings and logs of hosts that are no nodes
  kube_evidence: *evidence
  delegate_to: <%= item %>
  loop: <%= vars.kube_bundle_hosts ?? [] %>
  run_once: true
  ignore_errors: true
  ignore_unreachable: true
  register: kube_bundle_others

- name: Write the bundle
  kube_bundle:
    dest: <%= kubeControllerPath(bundle) %>
    hosts: <%= [...ansible_play_hosts_all.map(item => ({ ...hostvars[item].kube_bundle_node, item })), ...kube_bundle_others.results ?? []] %>
    status: <%= ansible_play_hosts_all.map(host => hostvars[host].kube_status_result).find(Boolean) ?? {} %>
  run_once: true

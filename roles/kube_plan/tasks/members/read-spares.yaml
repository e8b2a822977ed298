- name: Read the record of the spare hosts
  inspect:
    script: '"$@"'
    argv: <%= kubeReadConfigMap(hostvars[kube_api_host].kube_kubectl_argv, 'tsplay-spares', cluster_timeout_factor) %>
  delegate_to: <%= kube_api_host %>
  run_once: true
  failed_when: false
  register: kube_spare_record

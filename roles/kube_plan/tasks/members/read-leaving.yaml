# A removal must not overwrite a record that it could not read. The status goes on.
- name: Look for unfinished removals
  inspect:
    script: '"$@"'
    argv: <%= kubeReadConfigMap(hostvars[kube_leaving_reader].kube_kubectl_argv, 'tsplay-leaving', cluster_timeout_factor) %>
  delegate_to: <%= kube_leaving_reader %>
  run_once: true
  failed_when: kube_leaving_record.failed && toBool(vars.prune_nodes ?? false)
  register: kube_leaving_record

# A removal must not overwrite a record that it could not read. The status goes on.
- name: Look for unfinished removals
  inspect:
    script: '"$@"'
    argv: <%= [...hostvars[kube_leaving_reader].kube_kubectl_argv, 'get', 'configmap', 'tsplay-leaving', '-n', 'kube-system', '-o', 'json', '--ignore-not-found', `--request-timeout=${10 * cluster_timeout_factor}s`] %>
  delegate_to: <%= kube_leaving_reader %>
  run_once: true
  failed_when: kube_leaving_record.failed && toBool(vars.prune_nodes ?? false)
  register: kube_leaving_record

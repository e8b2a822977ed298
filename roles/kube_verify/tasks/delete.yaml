- name: Delete the test namespace
  command:
    argv: "<%= [...kube_kubectl_argv, 'delete', 'namespace', cluster_verify_namespace, '--ignore-not-found', ...kube_verify_wait_options] %>"
  vars: { kube_verify_wait_options: ['--timeout=<%= 60 * cluster_timeout_factor %>s', '--wait=<%= !vars.kube_verify_done %>'] }
  timeout: <%= 90 * cluster_timeout_factor %>
  changed_when: false

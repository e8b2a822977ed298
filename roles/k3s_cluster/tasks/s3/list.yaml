# Lists the folder of the snapshots. A failure is a result, because the servers may have snapshots too.
- name: Read the Secret with the settings of S3
  inspect:
    script: '"$@" || :'
    argv: "<%= [...k3s_kubectl_argv, '-n', 'kube-system', 'get', 'secret', k3s_bucket_secret_name, '-o', 'json', `--request-timeout=${k3s_bucket_timeout}s`] %>"
  delegate_to: <%= kube_answering[0] ?? inventory_hostname %>
  run_once: true
  no_log: true
  when: k3s_bucket_secret_name !== null && kube_answering.length > 0
  register: k3s_bucket_secret

- name: List the snapshots in S3
  k3s_bucket_list: { settings: <%= k3s_bucket_settings %>, timeout: <%= k3s_bucket_timeout %> }
  run_once: true
  no_log: true
  register: k3s_bucket_listing

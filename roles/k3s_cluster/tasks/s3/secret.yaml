- name: Read the Secret with the settings of S3
  inspect:
    script: '"$@" || :'
    argv: "<%= [...k3s_kubectl_argv, '-n', 'kube-system', 'get', 'secret', k3s_bucket_secret_name, '-o', 'json', `--request-timeout=${k3s_bucket_timeout}s`] %>"
  delegate_to: <%= kube_answering[0] ?? inventory_hostname %>
  no_log: true
  when: k3s_bucket_secret_name !== null && kube_answering.length > 0
  register: k3s_bucket_secret

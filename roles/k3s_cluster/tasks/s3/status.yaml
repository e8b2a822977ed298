- name: Read the uploads to S3
  inspect:
    script: '"$@" || :'
    argv: "<%= [...k3s_kubectl_argv, 'get', 'etcdsnapshotfiles', '-l', 'etcd.k3s.cattle.io/snapshot-storage-node=s3', '-o', 'json', `--request-timeout=${k3s_bucket_timeout}s`] %>"
  delegate_to: <%= kube_answering[0] %>
  register: k3s_bucket_uploads

# Without it, k3s records no failure.
- name: Look for the Secret with the settings of S3
  inspect:
    script: '"$@" || echo unknown'
    argv: "<%= [...k3s_kubectl_argv, '-n', 'kube-system', 'get', 'secret', k3s_bucket_secret_name, '--ignore-not-found', '-o', 'name', `--request-timeout=${k3s_bucket_timeout}s`] %>"
  delegate_to: <%= kube_answering[0] %>
  when: k3s_bucket_secret_name !== null
  register: k3s_bucket_secret_found

- name: Store why the uploads fail
  set_fact:
    k3s_upload_failure: >-
      <%= k3s_bucket_secret_found.stdout === '' ? `the Secret kube-system/${k3s_bucket_secret_name} with the settings of S3 does not exist` : k3sUploadFailure(k3s_bucket_uploads.stdout, k3s_node_name) %>

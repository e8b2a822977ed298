# Lists the folder of the snapshots. A failure is a result, because the servers may have snapshots too.
- import_tasks: secret.yaml
  run_once: true

- name: List the snapshots in S3
  k3s_bucket_list: { settings: <%= k3s_bucket_settings %>, timeout: <%= k3s_bucket_timeout %> }
  run_once: true
  no_log: true
  register: k3s_bucket_listing

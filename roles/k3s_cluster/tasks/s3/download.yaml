- name: Download the snapshot from S3
  k3s_bucket_download:
    settings: <%= k3s_bucket_settings %>
    name: <%= k3s_bucket_object %>
    dest: <%= k3s_bucket_dest %>
    timeout: <%= k3s_bucket_timeout %>
  no_log: true
  register: k3s_bucket_download

- name: Refuse a snapshot that cannot be downloaded
  fail:
    code: bucket
    msg: <%= k3s_bucket_download.problem %>. No node was stopped
    remedies:
      - Correct the etcd-s3 settings, or override them with snapshot_s3
      - { text: Or choose another snapshot, command: snapshots }
  when: Boolean(k3s_bucket_download.problem)

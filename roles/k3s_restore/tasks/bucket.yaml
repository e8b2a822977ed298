- import_role: { name: k3s_cluster, tasks_from: s3/list }

- name: List the snapshots in S3 with the credentials of the host
  k3s_command: { argv: [etcd-snapshot, ls, --output, json], installation: <%= k3s_installation %> }
  timeout: <%= k3s_reset_timeout %>
  check_mode: false
  changed_when: false
  failed_when: false
  when: inventory_hostname === k3s_restore_answering[0] && !k3s_reads_bucket
  register: k3s_snapshots_s3

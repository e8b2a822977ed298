- name: Check that the settings of the snapshots have an effect
  kube_refuse:
    problems: "<%= k3sSnapshotSettingProblems(k3s_settings, k3s_external_database ? 'external' : k3s_has_etcd ? 'etcd' : 'sqlite') %>"
    outcome: Nothing was changed

- name: Check that a copy of the token is outside the cluster
  assert:
    code: token-copy
    that: k3s_token_given || (k3s_settings['token'] ?? k3s_settings['token-file']) !== undefined
    fail_msg: a snapshot in S3 is useless without the token, which only the servers would have
    remedies:
      - For a new cluster, set `token` in the inventory to a long random text, and encrypt it with tsplay vault encrypt-string
      - For a running cluster, set it to the part after the last colon in <%= k3s_server_data_dir %>/server/token
    quiet: true
  when: k3s_enables_uploads

- include_role: { name: k3s_cluster, tasks_from: s3/check-folder }
  when: k3s_is_voter && k3sBeginsPruning({ ...k3s_settings, ...k3s_snapshot_settings }, k3s_servers, hostvars)

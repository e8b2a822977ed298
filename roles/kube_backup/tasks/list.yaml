- name: List the backups
  set_summary: "<%= { title: 'Result', ...kubeBackupList(kube_backups_dir) } %>"

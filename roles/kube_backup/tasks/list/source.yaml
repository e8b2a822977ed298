# k3s_restore explains how to restore an external database.
- name: Check that the restore has a source
  fail: { code: missing-backup, problems: ['<%= kubeMissingBackup(null, kube_backups_dir) %>'] }
  run_once: true
  when: (vars.backup ?? vars.snapshot ?? vars.from ?? vars.k3s_datastore_endpoint ?? null) === null

- name: Check that the backup exists
  fail: { code: missing-backup, problems: ['<%= kubeMissingBackup(vars.backup, kube_backups_dir) %>'] }
  run_once: true
  when: typeof vars.backup === 'string' && !kubeIsBackup(kubeOptionPath(vars.backup, vars.inventory_dir))

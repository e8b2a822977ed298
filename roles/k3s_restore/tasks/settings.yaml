# An interrupted restore must be able to finish.
- name: Compare the settings with those of the backup
  k3s_backup_settings:
    backup: <%= k3s_backup_path %>
    source: <%= k3s_restore_manifest.server %>
    servers: <%= Object.fromEntries(k3s_restore_servers.map(host => [host, hostvars[host].k3s_compared_settings])) %>
    accept: <%= k3s_restore_resumes || (vars.discard_data ?? false) %>
  run_once: true
  register: k3s_saved_settings

- name: Name the settings that differ
  kube_plan_extras: { code: backup-settings, warnings: <%= k3s_saved_settings.warnings %> }
  run_once: true
  when: k3s_saved_settings.warnings.length > 0

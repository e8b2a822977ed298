k3s_sqlite_timeout: <%= vars.k3s_snapshot_timeout ?? 300 * cluster_timeout_factor %>
k3s_sqlite_package: "<%= ['debian', 'suse'].includes(facts.os.family) ? 'sqlite3' : 'sqlite' %>"

k3s_schedule_problems: >-
  <%= kubeScheduleProblems(vars.cluster_backup_interval, vars.cluster_backup_retention, { ...k3s_given_settings, 'datastore-endpoint': k3s_external_database }) %>
k3s_schedule: <%= kubeBackupSchedule(k3s_timer_settings) %>
k3s_needs_timer: <%= k3s_schedule.calendar !== null && !k3s_has_etcd && !k3s_external_database %>
# A host that cannot run the default timer gets none. The status reports that.
k3s_may_lack_timer: <%= k3s_schedule.isDefault && facts.k3s.backup_timer !== true %>
k3s_timer_scripts: /etc/rancher/k3s/tsplay-backup
k3s_timer_command: <%= kubeBackupCommand(vars.cluster_backup_command, vars.cluster_backup_credentials, vars.cluster_backup_command_timeout) %>
k3s_manifest_head: "<%= kubeManifestHead({ cluster: cluster_context, datastore: 'sqlite', server: inventory_hostname }, [kube_addresses[inventory_hostname]]) %>"
k3s_backup_timer:
  schedule: <%= k3s_schedule.calendar %>
  isDefault: <%= k3s_schedule.isDefault %>
  argv: <%= [k3s_data_dir + '/server', vars.cluster_backup_retention ?? 7, k3s_sqlite_timeout, k3s_binary_path] %>
  timeout: <%= k3s_sqlite_timeout * 3 + (k3s_timer_command?.timeout ?? 0) %>

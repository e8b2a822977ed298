kubeadm_backup_time: <%= new Date(facts.time.epoch * 1000).toISOString().slice(0, 19) %>Z
kubeadm_backup_cluster_dir: <%= kubeControllerPath(backup_dir) %>/<%= cluster_context %>
kubeadm_backup_name: <%= kubeadm_backup_time.replaceAll(':', '') %>
kubeadm_backup_identity: <%= vars.kubeadm_backup_source?.kubeadm.cluster ?? null %>
kubeadm_backup_staging_dir: <%= kubeadm_backup_cluster_dir %>/<%= kubeBackupStagingName(kubeadm_backup_name, kubeadm_backup_identity) %>
kubeadm_backup_manifest:
  format: 1
  distribution: kubeadm
  cluster: <%= cluster_context %>
  origin: <%= kubeBackupOrigin(kubeadm_backup_identity, { ansible_inventory_sources, kube_servers, kube_addresses }) %>
  time: <%= kubeadm_backup_time %>
  version: <%= kubeadm_found?.api_release ?? facts.kubeadm.state.api_release %>
  server: <%= inventory_hostname %>
  settings: "<%= kubeadm_state.fixed ? fromJson(kubeadm_state.fixed) : kubeadmDataSettings(vars.kubeadm_cluster_reading) %>"

kubeadm_backup_calendar: <%= kubeadm_schedule.calendar %>
kubeadm_schedule_problems: <%= kubeScheduleProblems(vars.cluster_backup_interval, vars.cluster_backup_retention, { kubeadm_backup_schedule }) %>
kubeadm_copy_command: <%= kubeBackupCommand(vars.cluster_backup_command, vars.cluster_backup_credentials, vars.cluster_backup_command_timeout) %>
kubeadm_backup_timer:
  schedule: <%= kubeadm_backup_calendar %>
  isDefault: <%= kubeadm_schedule.isDefault %>
  argv: <%= [kubeadm_backup_host_dir, vars.cluster_backup_retention ?? kubeadm_backup_retention, kubeadm_node_name, ...kubeadm_kubectl_argv] %>
  timeout: <%= kubeadm_timeout * 10 + (kubeadm_copy_command?.timeout ?? 0) %>
kubeadm_backup_timer_origin:
  cluster: <%= cluster_context %>
  server: <%= inventory_hostname %>
  addresses: <%= kubeadm_servers.map(host => kube_addresses[host]) %>
kubeadm_backups: <%= kubeadmBackupList(kubeadm_servers, hostvars) %>

kubeadm_backup_time: <%= new Date(facts.time.epoch * 1000).toISOString().slice(0, 19) %>Z
kubeadm_backup_cluster_dir: <%= kubeControllerPath(backup_dir) %>/<%= cluster_context %>
kubeadm_backup_name: <%= kubeadm_backup_time.replaceAll(':', '') %>
kubeadm_backup_staging_dir: <%= kubeadm_backup_cluster_dir %>/.<%= kubeadm_backup_name %>.part
kubeadm_backup_manifest:
  format: 1
  distribution: kubeadm
  cluster: <%= cluster_context %>
  time: <%= kubeadm_backup_time %>
  version: <%= kubeadm_found?.api_release ?? facts.kubeadm.state.api_release %>
  server: <%= inventory_hostname %>
  settings: "<%= kubeadm_state.fixed ? fromJson(kubeadm_state.fixed) : kubeadmDataSettings(vars.kubeadm_cluster_reading) %>"

kube_backups_dir: <%= kubeControllerPath(vars.backup_dir ?? inventory_dir + '/backups') %>/<%= cluster_context %>

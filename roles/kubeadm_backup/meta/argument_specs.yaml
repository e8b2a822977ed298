argument_specs:
  main:
    short_description: Backs up and restores a kubeadm cluster.
    options:
      backup_dir: { type: path, default: backups next to the inventory, description: 'Directory on your machine for the backups: <backup_dir>/<cluster_context>/<time>.' }
      keep: { type: int, default: 0, description: 'Number of backups of this cluster to keep on your machine; 0 keeps all.' }
      kubeadm_backup_schedule: { type: str, context: { place: servers }, description: 'When each server saves a backup on its own disk: a calendar event of systemd, such as daily or 00/6:00. Default: by cluster_backup_interval.' }
      kubeadm_backup_retention: { type: int, default: 7, context: { place: servers }, description: 'Number of scheduled backups that each server keeps; 0 keeps all.' }
      kubeadm_backup_host_dir: { type: path, default: /var/backups/kubeadm, context: { place: servers }, description: The directory of the scheduled backups on each server. }

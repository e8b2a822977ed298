argument_specs:
  main:
    short_description: Gives a new backup on your machine its name, and deletes old backups of the same cluster.
    options:
      cluster_backup_interval: { type: str, context: { place: servers }, description: 'How often each server saves a backup on its own disk, such as 30m, 6h, 1d or 7d. Default: never; k3s with etcd: every 12 hours.' }
      cluster_backup_retention: { type: int, context: { place: servers }, description: 'Number of these backups that each server keeps; 0 keeps all. Default: 7, or kubeadm_backup_retention; k3s with etcd: its own setting, or 5.' }

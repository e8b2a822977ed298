argument_specs:
  main:
    short_description: Names, lists, schedules and deletes the backups of both distributions.
    options:
      cluster_backup_interval: { type: str, context: { place: servers }, description: 'How often each server saves a backup on its own disk, such as 30m, 6h, 1d or 7d; or off. Default: 12h.' }
      cluster_backup_retention: { type: int, context: { place: servers }, description: 'Number of these backups that each server keeps; 0 keeps all. Default: 7, or kubeadm_backup_retention; k3s with etcd: its own setting, or 5.' }
      cluster_backup_command: { type: str, context: { place: servers }, description: 'A shell command that copies each scheduled backup elsewhere. It runs as root on the server, with the directory of the backup as $1. Not for k3s with etcd.' }
      cluster_backup_credentials: { type: dict, no_log: true, context: { place: servers }, description: 'Secret environment variables of cluster_backup_command.' }
      cluster_backup_command_timeout: { type: int, context: { place: servers }, description: 'Time limit of cluster_backup_command, in seconds. Default: 1800.' }
      cluster_backup_exclude: { type: list, elements: str, context: { place: servers }, description: 'The volumes that `tsplay backup` leaves out, as patterns of NAMESPACE/PVC, such as `media/*`.' }
      cluster_backup_pause: { type: int, context: { place: servers }, description: 'How long `tsplay backup` may pause the pods of a volume, in seconds. A liveness probe can shorten that. Default: 10.' }

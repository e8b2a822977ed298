argument_specs:
  main:
    short_description: Copies a snapshot of etcd and the keys of a kubeadm cluster to the controller.
    options:
      backup_dir: { type: path, default: backups next to the inventory, description: 'Directory on the controller for the backups: <backup_dir>/<cluster_context>/<time>.' }
      keep: { type: int, default: 7, description: 'Number of backups of this cluster to keep on the controller; 0 keeps all.' }

argument_specs:
  main:
    short_description: Copies the datastore, the token and the configuration of k3s to your machine.
    options:
      backup_dir: { type: path, default: backups next to the inventory, description: 'Directory on your machine for the backups: <backup_dir>/<cluster_context>/<time>.' }
      keep: { type: int, default: 0, description: Number of backups of this cluster to keep on your machine; 0 keeps all. Directories that you have renamed are not counted or deleted. }
      with_tls: { type: bool, default: true, description: 'Include the CAs and certificates of the server. An etcd snapshot always contains the CAs, encrypted with the token.' }
      sqlite: { type: str, default: refuse, choices: [refuse, stop], description: 'Whether k3s stops while SQLite is copied. With refuse it keeps running, and the server needs sqlite3 or Python.' }
      k3s_snapshot_timeout: { type: int, default: 300, description: 'Time limit of a snapshot, in seconds.' }

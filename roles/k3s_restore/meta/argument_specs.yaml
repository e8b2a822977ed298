argument_specs:
  main:
    short_description: Restores a k3s cluster from a backup, a snapshot or a remaining server.
    options:
      backup: { type: path, context: { distribution: any }, description: 'A backup directory on your machine, created by backup.yaml. Relative paths start in the current directory.' }
      snapshot: { type: str, description: 'Instead of a backup: the name of an etcd snapshot, or latest. snapshots.yaml lists the snapshots.' }
      snapshot_s3: { type: dict, default: {}, no_log: true, description: 'For a snapshot in S3: etcd-s3 settings that the server does not have, without the prefix etcd-s3-: bucket, folder, endpoint, access-key, secret-key, …' }
      snapshot_token_file: { type: path, description: 'A file on your machine with the cluster token at the time of the snapshot. Required if no server has it, for example on new machines.' }
      from: { type: str, description: 'Instead of a backup: the server whose data to use, if too few servers remain for a majority.' }
      lost: { type: list, elements: str, default: [], description: 'Permanently lost servers, as a list or separated by commas. k3s must not run on them.' }
      confirm: { type: raw, description: 'The name of the cluster: required if a server has data, because all changes since the backup are lost.' }
      other_cluster: { type: bool, default: false, context: { distribution: any }, description: 'Allow a backup of another cluster.' }
      delete_stale: { type: bool, default: false, description: 'Delete the nodes of hosts that are lost or not in the inventory. By default, they are only listed.' }
      k3s_reset_timeout: { type: int, default: 600, description: 'Time limit for restoring the data, in seconds.' }
      k3s_start_timeout: { type: int, default: 600, description: 'Time limit for starting the service, in seconds.' }

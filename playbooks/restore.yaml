# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Restores the cluster from a backup or a snapshot.
    The servers may be empty. It can also recover from the data of one server.
    A backup also brings back the volumes that are missing. After an interruption, the same command continues.
  tsplay_version: 0.10.0-dev
  listed: { Back up and restore: 33 }
  examples:
    - tsplay restore backups/shop/2026-01-01T030000Z
    - tsplay restore backups/shop/2026-01-01T030000Z --volumes missing
    - tsplay restore --snapshot latest
    - tsplay restore --from server-2 --lost server-1,server-3
  options:
    backup: { type: path, value: BACKUP, argument: true, excludes: [snapshot, from], description: a directory that tsplay backups lists }
    snapshot: { type: str, excludes: [from], description: 'latest, or an etcd snapshot that tsplay snapshots lists; with kubeadm, a scheduled backup' }
    snapshot_token_file: { type: path, exists: true, description: 'the token at the time of the snapshot, if no server has it' }
    from: { type: str, value: HOST, description: 'the server whose data to use, if too few servers remain for a majority' }
    lost: { type: list, value: HOSTS, description: 'permanently lost servers; all others must be reachable. With --volumes, also agents' }
    cluster_restore_volumes: { type: list, flag: volumes, value: missing|NAMESPACE/PVC, needs_declaration: true, excludes: [snapshot, from, snapshot_token_file, delete_stale, discard_data], description: 'restore only these volumes, in the running cluster' }
    discard_volumes: { from: parts/options.yaml, description: replace the data of the volumes that --volumes names }
    confirm: { from: parts/options.yaml }
    other_cluster: { type: bool, description: allow a backup of another cluster }
    discard_data: { type: bool, description: 'with k3s, restore although the servers now disable a component of the backup' }
    delete_stale: { type: bool, description: delete nodes whose hosts are lost or not in the inventory }
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: confirm
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>
    kube_restore_kind: "<%= [vars.cluster_restore_volumes === undefined ? 'cluster' : 'volumes'] %>"

- import_playbook: parts/shared/kubespray.yaml

- import_playbook: parts/restore/cluster.yaml
  vars: { kube_restore_kind: cluster }
  when: kube_restore_kind === 'cluster'

- import_playbook: parts/restore/options.yaml
  when: kube_restore_kind === 'volumes'

- import_playbook: parts/restore/volumes.yaml
  when: kube_restore_kind === 'volumes'

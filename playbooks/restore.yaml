# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Restores the cluster from a backup or a snapshot.
    It can also use the data of one server.
    After an interruption, the same command continues.
  options:
    backup: a directory that backup.yaml has made
    snapshot: latest, or the name of an etcd snapshot that snapshots.yaml lists; with kubeadm, of a scheduled backup
    snapshot_token_file: a file with the token of the time of the snapshot, if no server has it
    from: the server whose data to use, if too few servers remain for a majority
    lost: permanently lost servers, separated by commas
    confirm: the name of the cluster, if it still works
    other_cluster: 'true: allow a backup of another cluster'
    discard_data: 'true: with k3s, restore although the servers now disable a component of the backup'
    delete_stale: 'true: delete nodes whose hosts are lost or not in the inventory'
  plan: show
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- import_playbook: parts/k3s/all-servers.yaml
  when: kube_distribution === 'k3s'

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false, kube_restores: true }

- import_playbook: parts/<%= kube_distribution %>/restore.yaml

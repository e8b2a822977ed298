# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Copies a backup of the cluster to this machine.
    It has a snapshot, the token, the configuration, and the volumes of local-path, whose pods pause for a moment.
    Only you can read the directory, BACKUP_DIR/CLUSTER/TIME. tsplay restore DIRECTORY restores it.
  tsplay_version: 0.10.0-dev
  listed: { Back up and restore: 30 }
  examples:
    - tsplay backup
    - tsplay backup --keep-backups 30
  options:
    backup_dir: { from: parts/options.yaml }
    keep: { type: int, flag: keep-backups, if_mistaken: 0, description: how many backups of this cluster to keep (all) }
    with_tls: { type: bool, flag: no-tls, description: 'with k3s, omit the certificate files; the snapshot still has the CAs' }
    with_volumes: { type: bool, flag: no-volumes, description: leave out the data of all volumes }
    cluster_skip_unreachable: { from: parts/options.yaml, description: only warn if the agent of a volume does not respond }
    sqlite: { type: str, value: stop, choices: [stop, refuse], description: 'stop k3s while SQLite is copied, if the server lacks sqlite3 and Python' }
    defragment: { type: bool, description: 'first free the unused space of etcd, and clear its space alarm' }
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false, kube_reads: servers }

# It comes first, because a snapshot keeps the alarm.
- name: Defragment etcd
  hosts: "<%= toBool(vars.defragment ?? hostvars[kube_servers[0]]?.defragment ?? false) ? kube_etcd_servers : [] %>"
  serial: 1
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_cluster]
  tasks:
    - name: Defragment the member
      kube_defragment: "<%= { ...kube_etcd_access, disarm: inventory_hostname === ansible_play_hosts_all.at(-1), timeout: 300 * cluster_timeout_factor } %>"
      when: kube_runs_etcd

- import_playbook: parts/<%= kube_distribution %>/backup.yaml
  vars: { kube_adds_volumes: true }

- import_playbook: parts/shared/volume-backup.yaml

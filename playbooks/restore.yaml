# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Restores the cluster from a backup or a snapshot.
    The servers may be empty. It can also recover from the data of one server.
    After an interruption, the same command continues.
  tsplay_version: 0.10.0-dev
  listed: { Back up and restore: 33 }
  examples:
    - tsplay restore backups/shop/2026-01-01T030000Z
    - tsplay restore --snapshot latest
    - tsplay restore --from server-2 --lost server-1,server-3
  options:
    backup: { type: path, value: BACKUP, argument: true, excludes: [snapshot, from], description: a directory that tsplay backups lists }
    snapshot: { type: str, excludes: [from], description: 'latest, or an etcd snapshot that tsplay snapshots lists; with kubeadm, a scheduled backup' }
    snapshot_token_file: { type: path, exists: true, description: 'the token at the time of the snapshot, if no server has it' }
    from: { type: str, value: HOST, description: 'the server whose data to use, if too few servers remain for a majority' }
    lost: { type: list, value: HOSTS, description: permanently lost servers; all others must be reachable }
    confirm: { from: parts/options.yaml }
    other_cluster: { type: bool, description: allow a backup of another cluster }
    discard_data: { type: bool, description: 'with k3s, restore although the servers now disable a component of the backup' }
    delete_stale: { type: bool, description: delete nodes whose hosts are lost or not in the inventory }
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: confirm
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- import_playbook: parts/k3s/all-servers.yaml
  when: kube_distribution === 'k3s'

- name: Check the options
  hosts: <%= kube_servers %>
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_cluster]
  tasks:
    - import_role: { name: kube_backup, tasks_from: list/source }

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false, kube_restores: true }

- import_playbook: parts/shared/skip.yaml

- name: Check that no former server still works
  hosts: <%= kube_agents %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_cluster]
  tasks:
    - name: Ask the servers that the agent knows
      kube_former_servers: "<%= { ...kube_former_query, kubectl: kube_kubectl, data_dir: kube_data_dir, timeout: 5 * cluster_timeout_factor } %>"
      vars: { kube_former_query: "<%= kubeFormerQuery(kube_spec, kube_state, inventory_hostname, vars.k3s_lost_servers ?? [], kube_installation) %>" }
      when: kube_owner.cluster !== null

- import_playbook: parts/<%= kube_distribution %>/restore.yaml

- import_playbook: parts/shared/restored-ingress.yaml

- import_playbook: parts/shared/workloads.yaml
  vars: { kube_restores: true }

- name: Prepare the question
  hosts: "<%= ansible_check_mode ? kube_servers : [] %>"
  gather_facts: false
  roles: [kube_cluster]
  tasks:
    - name: Require the name of the cluster
      set_fact: { tsplay_confirmation: <%= String(cluster_context) %> }

# Runs every check that is possible before the cluster is changed.
- name: Check the arguments
  assert:
    code: wrong-option
    that:
      - "[backup, from, snapshot].filter(source => source !== null).length === 1"
      - from === null || k3s_restore_servers.includes(from)
      - k3s_lost.every(host => k3s_servers.includes(host))
      - k3s_restore_servers.length > 0
      - "!k3s_external_database"
    fail_msg: <%= k3sRestoreProblem({ k3s_external_database, backup, from, snapshot, k3s_servers }) %>
    quiet: true
  run_once: true

- name: Check that all surviving servers are reachable
  kube_refuse: { problems: "<%= kubeSurvivorProblems(k3s_restore_servers, ansible_play_hosts) %>" }
  run_once: true

- include_role: { name: kube_cluster, tasks_from: survey/api }
  when: kube_cluster_info === null

- name: Read the progress of an interrupted restore
  slurp: { src: <%= k3s_restore_progress_file %> }
  failed_when: false
  register: k3s_restore_state

- import_tasks: snapshots.yaml
  when: snapshot !== null

- import_tasks: backup.yaml
  when: backup !== null

# prepare.yaml overrides k3s_version.
- name: Note the servers without k3s
  set_fact: { k3s_is_new_server: <%= facts.k3s.role === null %>, k3s_inventory_release: <%= k3s_version %> }

- name: Refuse to guess the version of a snapshot
  fail:
    code: restore-target
    msg: the servers are empty, and a snapshot does not tell which version of k3s wrote it
    remedies: [Set k3s_version to the version that the cluster had]
  when: k3s_is_restore_server && k3s_is_new_server && k3s_new_release === null

- name: Check that the host can be a server
  assert:
    code: restore-target
    that: k3s_is_new_server || (facts.k3s.installed !== null && facts.k3s.role === 'server')
    fail_msg: <%= inventory_hostname %> is not a k3s server yet
    remedies: [{ text: 'Restore a backup instead, or create the cluster first', command: cluster, limit: <%= server_group %> }]
    quiet: true

- name: Check that the server can join the restored one
  assert:
    code: restore-target
    that: k3s_rejoin_problem === null
    fail_msg: <%= k3s_rejoin_problem ?? '' %>
    quiet: true
  when: "!facts.k3s.managed"

- name: Check that the remaining servers can run the cluster
  assert:
    code: restore-target
    that: k3s_restore_roles_problem === null
    fail_msg: <%= k3s_restore_roles_problem ?? '' %>
    quiet: true
  run_once: true

- include_tasks: settings.yaml
  when: backup !== null

- name: Refuse to restore over data without confirmation
  kube_refuse: { problems: "<%= kubeOverwriteProblems(k3s_servers_with_data, cluster_context, confirm, k3s_restore_time) %>" }
  when: "!k3s_restore_resumes && !ansible_check_mode"
  run_once: true

- name: Look for the etcd data directory
  stat: { path: <%= k3s_data_dir %>/server/db/etcd/member }
  when: from !== null && k3s_is_restore_server
  register: k3s_survivor_data

- name: Check that the server has etcd data
  assert:
    code: restore-target
    that: k3s_survivor_data.stat.exists
    fail_msg: <%= inventory_hostname %> has no etcd data
    remedies: [{ text: 'Name another server, or choose a backup', command: backups }]
    quiet: true
  when: from !== null && k3s_is_restore_server

- import_tasks: tokens.yaml

- import_tasks: release.yaml

- include_tasks: check-data.yaml
  vars: { tsplay_topic: step }
  when: k3s_is_restore_server && k3s_restore_stage !== 'reset' && k3s_restore_source === 'file'

- name: Warn of a snapshot that cannot be checked
  debug:
    msg: >-
      tsplay has no keys for S3, so k3s downloads the snapshot only after the nodes have stopped. To check it first, give the keys in snapshot_s3
  when: k3s_is_restore_server && k3s_restore_stage !== 'reset' && k3s_restore_source === 's3'

- name: Store the node name and the start time of the restore
  set_fact:
    k3s_restore_node_name: <%= k3s_node_name %>
    k3s_restore_started_at: <%= k3s_restore_progress[k3s_restore_server]?.began ?? facts.time.epoch %>

- import_role: { name: kube_plan, tasks_from: make }
  vars: { kube_request: "<%= kubeRestoreRequest(k3s_restore_servers, kubeInstalled(kube_state, k3s_agents), k3s_restore_time, k3s_new_servers, k3s_token_risk) %>" }

- name: Prepare the hosts for the new servers
  include_tasks: prepare.yaml
  vars: { tsplay_topic: means }
  when: k3s_has_new_servers

- include_role: { name: kube_cluster, tasks_from: survey/api }
  when: kube_cluster_info === null

- import_tasks: snapshots.yaml

- import_role: { name: kube_cluster, tasks_from: skip/unlisted }

- name: Show the snapshots
  debug: { msg: <%= k3s_snapshot_choice.table %> }
  run_once: true
  when: "!vars.tsplay_result"

- name: Set the result of the command
  set_summary: { title: Result, lines: <%= k3s_snapshot_choice.table %>, empty: <%= k3s_snapshot_choice.entries.length === 0 %>, data: <%= k3s_snapshot_choice.data %> }
  when: vars.tsplay_result === true

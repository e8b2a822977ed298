- import_tasks: find.yaml

- import_role: { name: kube_cluster, tasks_from: skip/unlisted }

- name: Show the backups
  debug: { msg: <%= kubeadm_backups.lines %> }
  run_once: true
  when: "!vars.tsplay_result"

- name: Set the result of the command
  set_summary: { title: Result, lines: <%= kubeadm_backups.lines %>, empty: <%= kubeadm_backups.snapshots.length === 0 %>, data: { snapshots: <%= kubeadm_backups.snapshots %> } }
  when: vars.tsplay_result === true

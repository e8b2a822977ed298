# Runs on a host before its reset, while it still has the CA that tells its backups from those of other clusters.
- include_role: { name: kube_remove, tasks_from: reset/identified }

- include_role: { name: kube_backup, tasks_from: on-server }

- name: Delete the default backups of the server
  vars: { tsplay_topic: step }
  file: { path: <%= item %>, state: absent }
  loop: <%= kubeScheduledLosses(kube_server_backups.backups) %>

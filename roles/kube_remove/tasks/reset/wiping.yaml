# Runs on a host just before it is wiped.
- import_tasks: identified.yaml

- include_role: { name: kube_cluster, tasks_from: volumes/directories }

- name: Show the volumes that the wipe deletes
  debug: { msg: <%= kube_deleted_volumes %> }
  when: kube_deleted_volumes !== null

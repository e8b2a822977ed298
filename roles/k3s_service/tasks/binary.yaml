- include_role: { name: k3s_cluster, tasks_from: release }
  when: k3s_version === null && k3s_release_undecided

- import_tasks: binary/place.yaml

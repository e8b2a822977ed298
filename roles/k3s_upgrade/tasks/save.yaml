- include_tasks: snapshot.yaml
  when: k3s_upgrade_snapshot && k3s_upgrade_saves

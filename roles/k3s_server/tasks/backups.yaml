- include_role: { name: k3s_backup, tasks_from: sqlite }
  when: vars.k3s_start_only !== true

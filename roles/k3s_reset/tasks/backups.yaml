# Runs once k3s has stopped, and before anything is deleted.
- include_role: { name: kube_backup, tasks_from: on-server }

- name: Move the backups that you have asked for out of the data directory
  vars: { k3s_moves: <%= kubeBackupMoves(kube_server_backups.backups) %> }
  when: k3s_moves.paths.length > 0
  block:
    - name: Save the backups, with their tokens
      vars: { tsplay_changes: [move your backups out of the data directory] }
      script: keep-backups.sh <%= [`${facts.k3s.data_dir}/server`, k3s_moves.directory, ...k3s_moves.paths].map(quote).join(' ') %>

    - name: Show where the backups are
      debug: { msg: "the backups of <%= inventory_hostname %> are now in <%= k3s_moves.directory %>" }
      when: "!ansible_check_mode"

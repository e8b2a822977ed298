- name: Check the interval of the backups
  fail: { code: wrong-setting, problems: <%= k3s_schedule_problems %> }
  when: k3s_schedule_problems.length > 0

- name: Check that the command of the backups can run
  fail: { code: wrong-setting, problems: [<%= kubeCommandWithEtcd() %>] }
  when: k3s_timer_command !== null && k3s_has_etcd

- name: Check that the server can run the timer
  when: k3s_needs_timer && !k3s_schedule.isDefault
  block:
    - name: Check for systemd
      assert:
        code: unfit-host
        that: facts.init === 'systemd'
        setting: cluster_backup_interval
        fail_msg: scheduled backups of SQLite need systemd, which <%= inventory_hostname %> lacks
        remedies: [Remove the setting, 'Or use etcd, with cluster-init: true in server_config_yaml']

    - import_tasks: find-program.yaml

    - name: Check for sqlite3 or Python
      assert:
        code: unfit-host
        that: k3s_sqlite_program.stdout !== ''
        setting: cluster_backup_interval
        fail_msg: scheduled backups of SQLite need sqlite3 or Python, which <%= inventory_hostname %> lacks
        remedies: [{ text: 'Install the package <%= k3s_sqlite_package %> there', repeat: true }]

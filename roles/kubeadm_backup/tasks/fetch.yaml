# Copies the scheduled backup that `snapshot` names to the controller. Check mode does that too, because it checks the backup.
- import_tasks: find.yaml

- name: Choose the backup
  set_fact: { kubeadm_named_backup: "<%= kubeadmScheduledBackup(String(vars.snapshot), kubeadm_servers, hostvars) %>" }
  run_once: true

- name: Check that a server has the backup
  assert:
    code: missing-backup
    that: kubeadm_named_backup.problem === null
    fail_msg: <%= kubeadm_named_backup.problem ?? '' %>. Nothing was changed
    quiet: true
  run_once: true

- import_tasks: fetch-chosen.yaml
  vars: { kubeadm_chosen_backup: <%= kubeadm_named_backup %> }

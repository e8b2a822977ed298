# A reset may be the first step of a repair, and the default backups may be the only ones.
- include_tasks: fetch-chosen.yaml
  vars: { kubeadm_chosen_backup: "<%= kubeNewestLoss(ansible_play_hosts, hostvars) %>" }
  when: kubeadm_chosen_backup !== null && !ansible_check_mode

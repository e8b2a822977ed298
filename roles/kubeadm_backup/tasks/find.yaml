- name: List the scheduled backups
  inspect: { src: list.sh, argv: [<%= kubeadm_backup_host_dir %>] }
  when: kube_is_server
  register: kubeadm_backup_list

backup_dir: <%= inventory_dir %>/backups
keep: 0
kubeadm_backup_schedule: null
kubeadm_backup_retention: 7
kubeadm_backup_host_dir: /var/backups/kubeadm

- import_tasks: verify.yaml
  vars: { kubeadm_verified: <%= kubeadm_backup_staging_dir %> }

- import_role: { name: kube_backup }
  vars: { kube_backup: { staging_dir: <%= kubeadm_backup_staging_dir %>, name: <%= kubeadm_backup_name %>, identity: <%= kubeadm_backup_identity %> } }

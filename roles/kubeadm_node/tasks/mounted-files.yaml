- name: Create the kubeadm_files directory
  file: { path: /etc/kubernetes/pki/tsplay, state: directory, mode: '0700' }

- import_tasks: write.yaml
  vars: { kubeadm_files_to_write: "<%= kubeadmMountedFiles({ kubeadm_settings }) %>", kubeadm_prune_dir: /etc/kubernetes/pki/tsplay, kubeadm_is_secret: true }

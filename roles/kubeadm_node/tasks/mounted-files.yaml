- name: Create the kubeadm_files directory
  file: { path: /etc/kubernetes/pki/tsplay, state: directory, mode: '0700' }

- import_tasks: write.yaml
  vars: { kubeadm_written: <%= kubeadm_mounted_files %>, kubeadm_pruned: /etc/kubernetes/pki/tsplay, kubeadm_is_secret: true }

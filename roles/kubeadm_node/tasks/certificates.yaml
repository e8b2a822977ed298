- name: Read the certificates
  inspect: { src: certificates.sh }
  register: kubeadm_certificate_files

- name: Renew the certificates, and restart the control plane
  kubeadm_step: { src: renew.sh, installation: <%= kubeadm_installation %> }

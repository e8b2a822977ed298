- name: Wait for the control plane of the host
  kubeadm_step: { src: rebooted.sh, installation: <%= kubeadm_installation %> }
  changed_when: false

- name: Read the state of etcd
  script: look.sh <%= kubeadm_etcd_request_limit %>
  check_mode: false
  changed_when: false
  ignore_unreachable: true
  register: kubeadm_etcd_look

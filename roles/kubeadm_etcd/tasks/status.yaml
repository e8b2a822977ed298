- name: Read the state of etcd
  script: look.sh <%= kubeadm_etcd_request_limit %>
  delegate_to: <%= item %>
  loop: <%= kubeadm_etcd_hosts %>
  run_once: true
  check_mode: false
  changed_when: false
  ignore_unreachable: true
  register: kubeadm_etcd_looks

- name: Add the etcd hosts to the status
  set_fact: { kube_status_members: "<%= kubeadmEtcdStatus(kube_status_members, kubeadm_etcd_looks, kubeadm_etcd_addresses, kubeadm_etcd_limits) %>" }
  vars: { kubeadm_etcd_limits: { now: <%= facts.time.epoch %>, minDays: <%= Number(vars.min_days ?? 30) %> } }
  run_once: true

# Runs on an etcd host: once for the plan, and before and after its turn.
- include_tasks: owner.yaml
  when: kube_phase === null

- name: Wait until all members work
  script: look.sh <%= kubeadm_etcd_request_limit %>
  check_mode: false
  changed_when: false
  until: kubeadmEtcdHealthProblems(inventory_hostname, kubeadm_etcd_health).length === 0
  retries: "<%= kube_phase === null ? 1 : Math.ceil(kubeadm_timeout / 5) %>"
  delay: 2
  ignore_errors: true
  register: kubeadm_etcd_health

- name: Check that all members work
  kube_refuse: { problems: "<%= kubeadmEtcdHealthProblems(inventory_hostname, kubeadm_etcd_health) %>" }

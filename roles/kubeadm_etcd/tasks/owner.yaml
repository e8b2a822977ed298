- name: Read the CA of this host and of the servers
  script: look.sh <%= kubeadm_etcd_request_limit %>
  delegate_to: <%= item %>
  loop: <%= [inventory_hostname, ...kubeadm_servers] %>
  check_mode: false
  changed_when: false
  ignore_unreachable: true
  register: kubeadm_etcd_cas

- name: Check that the member belongs to this cluster
  assert:
    code: foreign
    that: kubeadmEtcdSharesCa(kubeadm_etcd_cas.results)
    fail_msg: <%= inventory_hostname %> cannot be read, or lacks the etcd CA of the servers
    remedies:
      - Start it, or remove it from the group
    quiet: true

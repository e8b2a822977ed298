- name: Wait until the other etcd members are healthy
  kubeadm_quorum: { name: <%= kubeadm_node_name %>, addresses: "<%= kubeadm_node_ip.split(',') %>", local: <%= kubeadm_asked === inventory_hostname %> }
  delegate_to: <%= kubeadm_asked %>
  vars: { kubeadm_asked: <%= vars.kubeadm_quorum_host ?? inventory_hostname %> }
  until: "!kubeadm_spared.failed"
  retries: <%= Math.ceil(kubeadm_timeout / 10) %>
  delay: 2
  when: kube_is_server && kubeadm_has_etcd && !ansible_check_mode
  register: kubeadm_spared

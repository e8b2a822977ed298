- name: Name the step
  set_fact: { tsplay_step: "<%= ['etcd-members', ...kubeadmEtcdSubjects(kubeadm_etcd_step)] %>" }
  when: vars.tsplay_approved !== undefined

- name: "Change etcd: <%= kubeadm_etcd_step.action %>"
  kubeadm_step:
    src: member.sh
    argv: <%= [inventory_hostname, kubeadm_etcd_wanted.peer, kubeadm_etcd_wanted.digest, kubeadm_etcd_step.action, kubeadm_etcd_step.argument ?? ''] %>
    installation: <%= kubeadm_etcd_installation %>
  when: kubeadm_etcd_step.hosts.includes(inventory_hostname)

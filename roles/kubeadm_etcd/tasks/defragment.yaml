- import_tasks: owner.yaml

- import_tasks: step.yaml
  vars:
    kubeadm_etcd_step:
      action: defragment
      hosts: <%= kubeadm_etcd_hosts %>
      argument: "<%= inventory_hostname === ansible_play_hosts_all.at(-1) ? 'last' : '' %>"

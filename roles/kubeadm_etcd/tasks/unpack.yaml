# Runs while the cluster is still up, so that an unreadable snapshot stops nothing.
- import_tasks: plan.yaml
  vars: { kubeadm_etcd_mode: restore }

- import_tasks: prepare.yaml

- name: Copy the snapshot to the etcd hosts
  copy:
    src: <%= kubeOptionPath(vars.backup ?? hostvars[kubeadm_servers[0]].kubeadm_fetched_backup, vars.inventory_dir) %>/snapshot
    dest: /var/lib/etcd/tsplay-snapshot
    mode: '0600'
  diff: false
  when: kubeadm_is_etcd_host

- import_tasks: steps.yaml
  vars: { kubeadm_etcd_actions: [unpack] }

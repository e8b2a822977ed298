- name: Check that the backup belongs to this cluster
  assert:
    code: other-cluster-backup
    that: kubeadm_origin_problem === null
    fail_msg: <%= kubeadm_origin_problem ?? '' %>. Nothing was changed
    quiet: true
  when:
    - "!toBool(vars.other_cluster ?? false)"
    # A temporary cluster has no data to lose.
    - "!kubeNodesFitBackup(kubeadm_backup_dir, vars.kubeadm_rebuilds === true ? kube_agents : kube_nodes, hostvars)"

kubeadm_backup_dir: <%= kubeOptionPath(vars.backup ?? vars.kubeadm_fetched_backup, vars.inventory_dir) %>
kubeadm_restore_manifest: <%= fromJson(readFile(kubeadm_backup_dir + '/manifest.json')) %>
kubeadm_backup_fits: <%= kubeadm_backup_problems.length === 0 %>
kubeadm_backup_problems: >-
  <%= kubeadmRestoreProblems({
    kubeadm_restore_manifest, kubeadm_restore_target, kubeadm_wanted, facts, cluster_context, confirm: cluster_context, kubeadm_gets_cluster
  }) %>
kubeadm_restore_problems: >-
  <%= kubeadmRestoreProblems({
    kubeadm_restore_manifest, kubeadm_restore_target, kubeadm_wanted, facts, cluster_context, confirm: kubeadm_confirmed, kubeadm_gets_cluster
  }) %>
kubeadm_gets_cluster: <%= vars.kubeadm_assumes_cluster ?? kubeadm_is_rebuilt %>
kubeadm_is_rebuilt: <%= groups.kube_rebuilt !== undefined %>
kubeadm_confirmed: "<%= ansible_check_mode || kubeadm_is_rebuilt ? cluster_context : vars.confirm ?? null %>"
kubeadm_restore_members: <%= kubeadmRestoredMembers({ kubeadm_servers, hostvars }) %>
kubeadm_restore_target: <%= kubeBackupOrigin(vars.kube_owner?.cluster ?? null, { ansible_inventory_sources, kube_servers, kube_addresses }) %>
kubeadm_origin_problem: <%= kubeBackupOriginProblem(kubeadm_restore_manifest.origin ?? null, kubeadm_restore_target) %>
# Where a server gets the backup, and keeps its former keys.
kubeadm_restore_dir: "<%= kubeadm_has_etcd ? kubeadm_etcd_dir : '/var/lib/tsplay-kubeadm' %>"

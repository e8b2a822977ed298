- include_role: { name: kube_cluster, tasks_from: survey/require-answer }

- name: Check that the backup belongs to this cluster
  fail: { code: other-cluster-backup, msg: <%= kube_foreign_volumes %>. Nothing was changed }
  vars:
    kube_foreign_volumes: "<%= kubeVolumeOriginProblem(kube_restored_backup, kubeBackupOrigin(hostvars[kube_api_host].kube_owner.cluster, { ansible_inventory_sources, kube_servers, kube_addresses })) %>"
  when: [vars.cluster_restore_volumes !== undefined, "!toBool(vars.other_cluster ?? false)", kube_foreign_volumes !== null]

- name: Restore the volumes
  kube_volume_restore: "<%= { ...kube_volume_access, ...kube_restoring, ...vars.cluster_restore_volumes === undefined ? { scope: 'cluster' } : kubeVolumeScope(vars.cluster_restore_volumes) } %>"
  vars:
    kube_restoring:
      sites: <%= kubeSites(kube_spec, kube_state) %>
      backup: <%= kube_restored_backup %>
      discards: <%= kube_discards.discardVolumes %>
      lost: <%= vars.lost ?? [] %>
      held: <%= vars.kube_held_paths ?? [] %>
  delegate_to: <%= kube_api_host %>
  register: kube_repaired

- name: Show what has become of each volume
  set_summary: { title: Volumes, lines: "<%= kube_repair_lines.length > 0 ? kube_repair_lines : ['no volume is missing'] %>" }
  vars:
    kube_repair_lines: "<%= [...ansible_check_mode ? [] : kube_repaired.restored ?? [], ...kube_repaired.skips.map(line => `skipped ${line}`)] %>"
  when: kube_repair_lines.length > 0 || (!kube_repaired.changed && vars.cluster_restore_volumes !== undefined)

# Validates the options and the backup before any host is changed.
- name: Check the options of the restore
  assert:
    code: wrong-option
    that:
      - (vars.backup === undefined) !== (vars.snapshot === undefined)
      - "['from', 'lost', 'delete_stale'].every(name => vars[name] === undefined)"
      - kubeadm_has_etcd || kubeadm_has_etcd_hosts
    fail_msg: >-
      a kubeadm cluster is restored with either a backup or <%= tsplayOption('snapshot', 'NAME') %>, and only if tsplay runs its etcd.
      Remove lost servers from the inventory
    quiet: true

- name: Check that the limit includes all servers
  kube_refuse: { problems: "<%= kubeAllServersProblems('a restore', kubeadm_servers, ansible_play_hosts_all) %>" }

- name: Check that this is a kubeadm backup
  assert: { code: unusable-backup, that: kubeadm_restore_manifest.distribution === 'kubeadm', fail_msg: this is a backup of k3s, remedies: [{ text: Choose one of kubeadm, command: backups }], quiet: true }

- import_role: { name: kubeadm_backup, tasks_from: verify }
  vars: { kubeadm_verified: <%= kubeadm_backup_dir %> }
  delegate_to: localhost
  become: false

- name: Take the encryption of Secrets from the backup
  set_fact: { kubeadm_backup_encrypts: <%= kubeadm_restore_manifest.settings?.kubeadm_encrypt_secrets === 'true' %> }

- name: Find out whether the servers are empty
  set_fact: { kubeadm_rebuilds: "<%= kubeadm_has_etcd && (kubeadm_servers_are_empty || kubeadmResumesRebuild(kubeadm_servers, hostvars)) %>" }
  vars: { kubeadm_servers_are_empty: "<%= vars.kube_owner?.state === 'none' && kubeServersAreEmpty(kube_spec, kube_state) %>" }

- include_tasks: origin.yaml
  when: kubeadm_rebuilds

- name: Check that a new cluster fits the backup
  assert:
    code: "<%= kubeadm_backup_fits ? 'not-confirmed' : 'restore-target' %>"
    that: kubeadm_restore_problems.length === 0
    problems: <%= kubeadm_restore_problems %>
  vars: { kubeadm_assumes_cluster: true }
  when: kubeadm_rebuilds

- name: Refuse a backup without the keys
  assert:
    code: unsupported
    that: toBool(vars.with_tls ?? true)
    fail_msg: <%= tsplayOption('with_tls', false) %> is only for k3s, because a backup of kubeadm cannot be restored without its keys
    setting: with_tls
    remedies: [Remove the option]
    quiet: true

- name: Refuse to back up an external etcd
  assert:
    code: unsupported
    that: kubeadm_has_etcd || kubeadm_has_etcd_hosts
    fail_msg: this cluster has an external etcd. Back it up with etcdctl, and also /etc/kubernetes/pki of a server
    quiet: true

- include_role: { name: kubeadm_cluster, tasks_from: adopt/read-cluster }
  when: facts.kubeadm.foreign

- name: Create the backup
  block:
    - import_tasks: save.yaml
      vars: { kubeadm_saved_in: /var/lib/tsplay-kubeadm/backup }

    - name: Create the backup directory on the controller
      file: { path: <%= item %>, state: directory, mode: '0700' }
      loop: <%= [kubeControllerPath(backup_dir), kubeadm_backup_cluster_dir, kubeadm_backup_staging_dir] %>
      delegate_to: localhost
      become: false

    - name: Copy the files to the controller
      fetch: { src: '/var/lib/tsplay-kubeadm/backup/<%= item %>', dest: '<%= kubeadm_backup_staging_dir %>/<%= item %>', flat: true }
      loop: [SHA256SUMS, manifest.json, snapshot, kubernetes.tar]
      diff: false
      when: "!ansible_check_mode"

    - import_tasks: controller.yaml
      delegate_to: localhost
      become: false
      when: "!ansible_check_mode"
  always:
    - name: Delete the copy on the server
      file: { path: <%= item %>, state: absent }
      loop: [/var/lib/tsplay-kubeadm/backup, /var/lib/tsplay-kubeadm/backup.part]
      changed_when: false

    - name: Delete an incomplete backup from the controller
      file: { path: <%= kubeadm_backup_staging_dir %>, state: absent }
      delegate_to: localhost
      become: false
      changed_when: false

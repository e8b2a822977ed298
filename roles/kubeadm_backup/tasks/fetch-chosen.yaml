# Copies kubeadm_chosen_backup to the controller.
- name: Choose the directory on the controller
  set_fact: { kubeadm_fetched_backup: '<%= kubeadm_backup_cluster_dir %>/scheduled-<%= kubeadm_chosen_backup.name %>' }
  run_once: true

- name: Copy the backup to the controller
  when: inventory_hostname === kubeadm_chosen_backup.host
  check_mode: false
  block:
    - name: Create the backup directory on the controller
      file: { path: <%= item %>, state: directory, mode: '0700' }
      loop: <%= [kubeControllerPath(backup_dir), kubeadm_backup_cluster_dir, kubeadm_fetched_backup] %>
      delegate_to: localhost
      become: false

    - name: Copy the files to the controller
      fetch: { src: '<%= kubeadm_backup_host_dir %>/<%= kubeadm_chosen_backup.name %>/<%= item %>', dest: '<%= kubeadm_fetched_backup %>/<%= item %>', flat: true }
      loop: [SHA256SUMS, manifest.json, snapshot, kubernetes.tar]
      diff: false

    - name: Show where the backup is
      debug: { msg: "the backup <%= kubeadm_chosen_backup.name %> of <%= inventory_hostname %> is now in <%= kubeadm_fetched_backup %>" }

    - name: Keep the backups out of git
      kube_ignore_keys: { path: <%= kubeadm_backup_cluster_dir %>, layout: backups }

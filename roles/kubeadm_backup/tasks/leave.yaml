# Runs on a removed node before its reset. Its backups have the keys of a cluster that still runs.
- name: List the backups of the cluster on the removed node
  inspect: { src: own.sh, argv: [<%= kubeadm_backup_host_dir %>] }
  register: kubeadm_own_backups

- name: Delete the backups, if another server has some
  when: kubeadm_own_backups.stdout !== ''
  block:
    - name: List the backups of the remaining servers
      inspect: { src: own.sh, argv: ["<%= hostvars[item].kubeadm_backup_host_dir ?? '/var/backups/kubeadm' %>"] }
      delegate_to: <%= item %>
      loop: <%= kubeadm_backup_keepers %>
      ignore_unreachable: true
      register: kubeadm_other_backups

    - name: Delete the backups of the removed server
      file: { path: <%= item %>, state: absent }
      loop: <%= kubeadm_own_backups.stdout_lines %>
      when: kubeadm_has_other_backups

    - name: Report the backups that stay
      debug:
        msg: >-
          <%= inventory_hostname %> keeps its backups in <%= kubeadm_backup_host_dir %>, because no other server has one.
          They have the keys of the cluster: take a new backup, and delete them
      when: "!kubeadm_has_other_backups"

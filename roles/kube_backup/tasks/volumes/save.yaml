# Runs on the server that has kube_new_backup. A volume that fails must not keep the old backups from being pruned.
- name: Copy the volumes
  kube_volume_backup: "<%= { ...kube_volume_access, ...kube_saving, ...kube_saving_settings } %>"
  vars:
    kube_saving:
      sites: <%= kubeSites(kube_spec, kube_state) %>
      backup: <%= kube_new_backup.directory %>/<%= kube_new_backup.name %>
      hosts: <%= ansible_play_hosts_all %>
    kube_saving_settings:
      with_volumes: <%= vars.with_volumes ?? true %>
      exclude: <%= vars.cluster_backup_exclude ?? [] %>
      pause: <%= vars.cluster_backup_pause ?? 10 %>
  delegate_to: <%= kube_api_host ?? kube_kubectl_host %>
  register: kube_saved_volumes

- import_tasks: ../prune.yaml
  delegate_to: localhost
  become: false

- name: Show the volumes of the backup
  debug: { msg: <%= kube_saved_volumes.lines %> }

- import_tasks: release.yaml

- name: Remove the record of an interrupted upgrade
  file: { path: <%= k3s_config_dir %>/.tsplay-left, state: absent }

- name: Switch to the release of the data
  file: { path: <%= k3s_binary_path %>, src: '<%= k3s_binary_path %>-<%= k3s_restore_release %>', state: hard, force: true }

- import_tasks: release.yaml

- name: Remove the marker of an interrupted upgrade
  file: { path: <%= k3s_config_dir %>/.tsplay-left, state: absent }

- name: Switch to the k3s release that wrote the data
  file: { path: <%= k3s_binary_path %>, src: '<%= k3s_binary_path %>-<%= k3s_restore_release %>', state: hard, force: true }

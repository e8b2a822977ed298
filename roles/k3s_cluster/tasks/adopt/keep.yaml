# Runs before tsplay replaces any file written by another installer.
- name: Back up the files of the previous installer
  vars: { tsplay_changes: [save the files of the previous installer] }
  script: keep.sh <%= quote(k3s_config_dir) %> <%= quote(facts.k3s.unit) %> <%= quote(systemd_dir) %> <%= quote(facts.k3s.data_dir) %>
  register: k3s_former_files

- name: Show the location of the backed-up files
  debug: { msg: "the former service and configuration are in <%= k3s_former_files.stdout %>" }
  when: "!ansible_check_mode"

- name: Remove the reboot marker
  file: { path: <%= k3s_reboot_file %>, state: absent }
  changed_when: false

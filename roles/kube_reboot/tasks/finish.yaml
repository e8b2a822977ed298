- name: Remove the reboot marker
  file: { path: <%= kube_reboot_file %>, state: absent }
  changed_when: false

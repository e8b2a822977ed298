- name: Remove the patching marker
  file: { path: /var/lib/tsplay-patching, state: absent }
  changed_when: false

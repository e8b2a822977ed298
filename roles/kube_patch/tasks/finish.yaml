- name: Record that the turn has ended
  file: { path: /var/lib/tsplay-patching, state: absent }
  changed_when: false

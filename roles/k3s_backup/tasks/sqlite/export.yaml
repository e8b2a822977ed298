- name: Copy the script that exports a backup
  copy: { src: export.sh, dest: <%= k3s_timer_scripts %>/export.sh, mode: '0600' }

- name: Write the start of each manifest
  copy: { content: <%= k3s_manifest_head %>, dest: <%= k3s_timer_scripts %>/manifest-head, mode: '0600' }

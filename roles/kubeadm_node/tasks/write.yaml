# Writes the files in kubeadm_files_to_write, and deletes all others in the directory kubeadm_prune_dir.
- name: Write the configuration
  copy: { content: <%= item.content %>, dest: <%= item.dest %>, mode: '0600', diff_mask: ['[:secrets:]'] }
  loop: <%= kubeadm_files_to_write %>
  loop_control: { label: <%= item.dest %> }
  no_log: <%= vars.kubeadm_is_secret ?? false %>

- name: Find outdated files
  inspect: { script: '[ ! -d "$1" ] || find "$1" -type f', argv: [<%= kubeadm_prune_dir %>] }
  register: kubeadm_existing_files

- name: Delete outdated files
  file: { path: <%= item %>, state: absent }
  loop: <%= kubeadm_existing_files.stdout_lines.filter(path => !kubeadm_files_to_write.some(file => file.dest === path)) %>

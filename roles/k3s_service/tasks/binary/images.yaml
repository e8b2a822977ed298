# k3s imports images only into its embedded containerd.
- name: Import the images into the container runtime
  script: import-images.sh <%= container_runtime %> <%= k3s_images.map(src => quote(k3s_data_dir + '/agent/images/' + basename(src))).join(' ') %>
  changed_when: k3s_imported.stdout.includes('imported')
  when: "!ansible_check_mode"
  register: k3s_imported

- name: List the volume directories of the host
  script: directories.sh <%= quote(kube_data_dir + '/storage') %>
  check_mode: false
  changed_when: false
  register: kube_volume_directories

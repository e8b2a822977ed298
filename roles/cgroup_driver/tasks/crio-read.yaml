- name: Read the settings of CRI-O
  slurp: { src: <%= cgroup_crio_path %> }
  failed_when: false
  register: cgroup_crio_file

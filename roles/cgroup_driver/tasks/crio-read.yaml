- name: Read the CRI-O configuration
  slurp: { src: <%= cgroup_crio_path %> }
  failed_when: false
  register: cgroup_crio_file

# flannel-conf may point to a file on the host that selects a different backend and different ports.
- name: Read flannel-conf
  slurp: { src: <%= k3s_flannel_file %> }
  failed_when: false
  when: k3s_flannel_file.startsWith('/')
  register: k3s_flannel_conf

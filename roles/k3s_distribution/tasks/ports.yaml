# A file of the host that flannel-conf names may choose another backend and other ports.
- name: Read flannel-conf
  slurp: { src: <%= k3s_flannel_file %> }
  failed_when: false
  when: k3s_flannel_file.startsWith('/')
  register: k3s_flannel_conf

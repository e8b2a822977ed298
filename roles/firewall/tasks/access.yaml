- name: Read how the host is reached
  inspect: { src: access.sh }
  register: firewall_access

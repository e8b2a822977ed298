- name: Read the loaded table
  inspect: { script: 'PATH=$PATH:/usr/sbin; nft list table inet tsplay-web 2>/dev/null; exit 0' }
  register: firewall_loaded

- import_tasks: web-ports.yaml

- name: Read the loaded rules of the ingress
  inspect: { script: 'PATH=$PATH:/usr/sbin; nft list table inet tsplay-web 2>/dev/null; exit 0' }
  register: firewall_web_loaded

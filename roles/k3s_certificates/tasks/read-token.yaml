# The token starts with a hash of the CA. k3s updates the token file when it starts.
- name: Read the token with the hash of the new CA
  slurp: { src: <%= k3s_server_data_dir %>/server/token }
  no_log: true
  when: inventory_hostname === k3s_ca_first_server
  register: k3s_ca_token

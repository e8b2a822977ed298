# A node loads new CAs only when it starts. Agents have only the server CA and the client CA.
- name: Read the new CAs
  slurp: { src: '<%= k3s_ca_given.dir %>/<%= item %>' }
  loop: <%= k3s_ca_given.certificates %>
  delegate_to: localhost
  become: false
  register: k3s_ca_new

- name: Read the current CAs
  slurp: { src: "<%= kube_is_server ? k3s_data_dir + '/server/tls' : k3s_data_dir + '/agent' %>/<%= item %>" }
  loop: <%= k3s_ca_given.certificates %>
  register: k3s_ca_current

- name: Compare the CAs
  k3s_ca_changes: { files: <%= k3s_ca_pairs %> }
  register: k3s_ca_changes

- name: Read the new service account key
  slurp: { src: <%= k3s_ca_given.dir %>/service.key }
  delegate_to: localhost
  become: false
  no_log: true
  when: kube_is_server && k3s_ca_given.names.includes('service.key')
  register: k3s_service_key_supplied

- name: Compute the checksum of the current key
  stat: { path: <%= k3s_data_dir %>/server/tls/service.key, get_checksum: true }
  when: kube_is_server
  register: k3s_service_key_stat

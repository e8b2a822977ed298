# The new key is saved until all servers have it, so an interrupted rotation resumes with the same key.
- name: Read the key saved by an interrupted rotation
  slurp: { src: <%= k3s_service_key_file %> }
  no_log: true
  failed_when: false
  register: k3s_service_key_pending_file

- name: Create a new service account key
  when: inventory_hostname === k3s_ca_first_server && k3s_service_key_pending === null
  no_log: true
  block:
    - name: Read the current keys
      slurp: { src: <%= k3s_server_data_dir %>/server/tls/service.key }
      register: k3s_service_key_current

    - name: Generate the key
      k3s_service_key: { present: <%= k3s_service_key_current.text %> }
      register: k3s_service_key_generated

    - name: Record the new key
      copy: { content: <%= k3s_service_key_generated.text %>, dest: <%= k3s_service_key_file %>, mode: '0600' }
      diff: false

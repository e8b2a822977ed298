# The new hash is known once the restored server has started and rewritten its token file.
- name: Update the hash of the CA in the token
  script:
    cmd: <%= quote(role_path + '/../k3s_credentials/files/replace.sh') %> write <%= k3s_unit %> <%= quote(systemd_dir) %> <%= quote(k3s_data_dir) %>
    stdin: "<%= 'K10\\n' + (k3s_restored_hash ?? '') %>"
  when: k3s_restored_hash !== null
  register: k3s_hash_replaced
  changed_when: k3s_hash_replaced.stdout !== ''

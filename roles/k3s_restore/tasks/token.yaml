# The data is encrypted with the token in use when it was saved. Nodes with any other token are rejected.
- name: Set the token of the restored data
  script:
    cmd: <%= quote(role_path + '/../k3s_credentials/files/replace.sh') %> write <%= k3s_unit %> <%= quote(systemd_dir) %> <%= quote(k3s_data_dir) %>
    stdin: "<%= item[0] + '\\n' + item[1] %>"
  loop: <%= k3s_token_changes %>
  no_log: true
  register: k3s_token_replaced
  changed_when: k3s_token_replaced.stdout !== ''

- import_tasks: ca-hash.yaml

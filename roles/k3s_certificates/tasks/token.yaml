- name: Update the hash of the CA in the token
  vars: { tsplay_changes: [change the hash of the CA in the token] }
  script:
    cmd: <%= quote(role_path + '/../k3s_credentials/files/replace.sh') %> write <%= k3s_unit %> <%= quote(systemd_dir) %> <%= quote(k3s_data_dir) %>
    stdin: "<%= 'K10\\n' + hostvars[k3s_ca_first_server].k3s_ca_token.text.split('::')[0] %>"
  register: k3s_token_replaced
  changed_when: k3s_token_replaced.stdout !== ''

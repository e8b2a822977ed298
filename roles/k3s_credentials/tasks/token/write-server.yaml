- name: Save the old token for earlier snapshots
  copy:
    content: <%= hostvars[k3s_token_server].k3s_token_before.text %>
    dest: <%= k3s_server_data_dir %>/server/token-until-<%= k3s_token_retired_at %>
    mode: '0600'
    force: false
  no_log: true

- name: Find the files that hold the old token
  script:
    cmd: replace.sh look <%= k3s_unit %> <%= quote(systemd_dir) %> <%= quote(k3s_data_dir) %>
    stdin: "<%= k3s_token_old + '\\n' + k3s_token_new %>"
  check_mode: false
  changed_when: false
  register: k3s_token_locations

- name: Record that k3s must restart
  copy: { content: '', dest: <%= k3s_token_pending_file %>, mode: '0600' }
  when: k3s_token_locations.stdout !== ''

- name: Replace the token
  vars: { tsplay_changes: [replace the token] }
  script:
    cmd: replace.sh write <%= k3s_unit %> <%= quote(systemd_dir) %> <%= quote(k3s_data_dir) %>
    stdin: "<%= k3s_token_old + '\\n' + k3s_token_new %>"
  no_log: true
  when: k3s_token_locations.stdout !== ''

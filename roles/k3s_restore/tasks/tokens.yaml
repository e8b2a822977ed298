- name: Read the token of the backup
  slurp: { src: <%= k3s_backup_path %>/token }
  delegate_to: localhost
  become: false
  no_log: true
  when: backup !== null && k3s_is_restore_server
  register: k3s_backup_token

- name: Read snapshot_token_file
  slurp: { src: "<%= kubeOptionPath(snapshot_token_file, inventory_dir) %>" }
  delegate_to: localhost
  become: false
  no_log: true
  when: snapshot_token_file !== null && k3s_is_restore_server
  register: k3s_snapshot_token_given

- name: Read the token that the servers had at the time of the snapshot
  slurp: { src: <%= k3s_snapshot_token_path %> }
  no_log: true
  when: snapshot !== null && snapshot_token_file === null && k3s_is_restore_server && k3s_snapshot_token_path !== null
  register: k3s_snapshot_token

- name: Read the new token of an interrupted token change
  slurp: { src: <%= k3s_server_data_dir %>/server/.tsplay-token-next }
  no_log: true
  failed_when: false
  when: from !== null && k3s_is_restore_server
  register: k3s_next_token

- name: Read the current token
  slurp: { src: <%= k3s_server_data_dir %>/server/token }
  no_log: true
  failed_when: false
  register: k3s_current_token_file

- name: Read the password of a server with an empty token file
  slurp: { src: <%= k3s_server_data_dir %>/server/cred/passwd }
  no_log: true
  failed_when: false
  when: k3s_current_token_file.text?.trim() === ''
  register: k3s_passwords_file

- name: Read the token that the nodes had before an interrupted restore
  slurp: { src: <%= k3s_kept_token %> }
  no_log: true
  failed_when: false
  when: k3s_is_restore_server
  register: k3s_pre_restore_token_file

- name: Read the old token of an interrupted token change
  slurp: { src: <%= k3s_server_data_dir %>/server/.tsplay-token-before }
  no_log: true
  failed_when: false
  register: k3s_previous_token_file

- name: Refuse an empty token for the restored data
  fail:
    code: unusable-backup
    msg: the token file of the backup or the snapshot is empty, so k3s could not decrypt the data
    remedies: [Write the token that the cluster had at that time into the file, Or restore another backup]
  when: k3s_is_restore_server && k3s_restore_token !== null && k3s_restore_password === ''

- name: Refuse a snapshot without its token
  fail:
    code: unusable-backup
    msg: k3s needs the token of the cluster to decrypt the snapshot, and <%= inventory_hostname %> has none
    remedies:
      - { text: 'Name the file token of a backup, or your saved copy of the token', repeat: true, options: { snapshot_token_file: FILE } }
  when: k3s_is_restore_server && k3s_is_new_server && k3s_restore_token === null

# Without a token of their own, the data and the server keep the present one.
- name: Refuse an empty token
  fail: { code: token, problems: "<%= k3sServersWithoutToken([inventory_hostname], hostvars) %>" }
  when: k3s_is_restore_server && k3s_restore_token === null && k3sServersWithoutToken([inventory_hostname], hostvars).length > 0

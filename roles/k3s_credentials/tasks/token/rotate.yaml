- name: Read the file with the new token
  slurp: { src: "<%= kubeOptionPath(new_token_file, inventory_dir) %>" }
  delegate_to: localhost
  become: false
  no_log: true
  when: new_token_file !== null
  register: k3s_token_given_file

- name: Check the new token
  assert:
    code: wrong-option
    that: k3s_token_wanted === null || /^[A-Za-z0-9._-]{16,}$/.test(String(k3s_token_wanted))
    fail_msg: the new token must have 16 or more letters, digits, dots, dashes and underscores, without the prefix K10…
    quiet: true

- name: Check that a copy of the new token will be outside the cluster
  assert:
    code: token-copy
    that: "!k3s_uploads || k3s_token_wanted !== null || save_token !== null"
    fail_msg: the snapshots in S3 will be useless without the new token, which only the servers would have
    remedies:
      - { text: 'Save it, and keep that file in a safe place', repeat: true, options: { save_token: FILE } }
    quiet: true

- name: Refuse an empty token
  fail: { code: token, problems: "<%= k3sServersWithoutToken([inventory_hostname], hostvars) %>" }
  when: k3sServersWithoutToken([inventory_hostname], hostvars).length > 0

- name: Read the current token
  slurp: { src: <%= k3s_token_newest_file %> }
  no_log: true
  register: k3s_token_initial

- name: Check that all etcd members run
  kube_refuse: { problems: "<%= kubeNewTokenProblems(kube_state, kube_etcd_servers) %>" }
  when: k3s_token_needs_rotation && !k3s_token_rotation_in_progress

- name: Save the old token
  copy: { src: <%= k3s_server_data_dir %>/server/token, dest: <%= k3s_token_before_file %>, remote_src: true, force: false, mode: '0600' }
  diff: false
  when: k3s_token_needs_rotation

- name: Read the timestamp of the saved token
  stat: { path: <%= k3s_token_old_source_file %> }
  when: k3s_token_needs_rotation
  register: k3s_token_before_time

- name: Read the old token
  slurp: { src: <%= k3s_token_old_source_file %> }
  no_log: true
  when: k3s_token_needs_rotation
  register: k3s_token_before

- name: Refuse another token while a change is unfinished
  fail:
    code: unfinished
    msg: an interrupted run has already given the cluster a new token, which is not the given one. Nothing was changed
    remedies:
      - { text: 'Finish that change, and then repeat this command', command: token, options: { save_token: FILE } }
  when: k3s_token_rotation_in_progress && k3s_token_wanted !== null && ![k3s_token_old, String(k3s_token_wanted)].includes(k3s_token_current)

# The old token is passed in the environment. k3s accepts a chosen new token only as an argument, so it is briefly visible in ps.
- name: Change the token
  vars: { tsplay_topic: notable, tsplay_changes: [change the token of the cluster] }
  k3s_command: { argv: <%= k3s_token_command %>, installation: <%= k3s_installation %> }
  environment: { K3S_TOKEN: <%= k3s_token_initial.text.trim() %> }
  timeout: <%= 120 * cluster_timeout_factor %>
  no_log: true
  when: k3s_token_needs_rotation && k3s_token_current === k3s_token_old

- name: Read the new token
  slurp: { src: <%= k3s_token_newest_file %> }
  no_log: true
  register: k3s_token_after_rotation

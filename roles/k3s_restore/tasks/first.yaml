- include_tasks: install.yaml
  when: k3s_is_new_server

- import_tasks: server-url.yaml

- name: Restore the data
  when: k3s_restore_stage !== 'reset'
  block:
    - name: Save the current token
      copy: { content: "<%= k3s_replaced_tokens.join('\\n') + '\\n' %>", dest: <%= k3s_kept_token %>, mode: '0600' }
      no_log: true
      when: k3s_restore_stage === 'none' && k3s_replaced_tokens.length > 0

    - name: Record that the restore has begun
      copy: { content: "<%= k3s_restore_id + ' begun ' + k3s_restore_started_at + '\\n' %>", dest: <%= k3s_restore_progress_file %>, mode: '0600' }
      diff: false

    - import_tasks: token.yaml

    - include_tasks: switch.yaml
      when: k3s_restore_changes_release

        # k3s recreates these files from the restored data. With SQLite, it rejects files that are newer than the data.
    - name: Move the certificates and keys aside
      script: aside.sh <%= quote(k3s_data_dir) %> <%= quote(k3s_restore_suffix) %> tls cred
      when: k3s_restore_changes_ca || k3s_restore_kind === 'sqlite'

    - name: Write the token that decrypts the restored data
      copy: { content: "<%= k3s_restore_token + '\\n' %>", dest: <%= k3s_data_dir %>/server/token, mode: '0600' }
      no_log: true
      when: k3s_restore_token !== null

    - name: Replace the SQLite database
      script: replace-sqlite.sh <%= [k3s_data_dir, k3s_restore_source_path, k3s_restore_suffix].map(quote).join(' ') %>
      timeout: <%= k3s_reset_timeout %>
      when: k3s_restore_kind === 'sqlite'

    - name: Reset etcd to the restored data
      script:
        cmd: reset-etcd.sh <%= k3s_etcd_reset_args.map(quote).join(' ') %> <%= k3sResetArgs(facts.k3s, k3s_args) %>
        stdin: <%= toYaml(k3s_restore_s3_settings) %>
      timeout: <%= k3s_reset_timeout %>
      when: k3s_restore_kind === 'etcd'

    - name: Record that the data is restored
      copy: { content: "<%= k3s_restore_id + ' reset ' + k3s_restore_started_at + '\\n' %>", dest: <%= k3s_restore_progress_file %>, mode: '0600' }
      diff: false

- import_tasks: encryption.yaml

- include_tasks: first-api.yaml
  when: k3s_is_node && inventory_hostname === k3s_restore_api_host

- name: Start k3s
  k3s_start: { unit: <%= k3s_unit %>, data_dir: <%= k3s_data_dir %>, timeout: <%= k3s_start_timeout %> }
  register: k3s_started

- import_tasks: ready.yaml
  when: "!k3s_starts_before_api"

- name: Read the token with the hash of the restored CA
  slurp: { src: <%= k3s_server_data_dir %>/server/token }
  no_log: true
  failed_when: false
  register: k3s_restored_token

- import_tasks: token.yaml

- include_role: { name: k3s_power, tasks_from: remember.yaml }

- include_role: { name: k3s_server, tasks_from: kubeconfigs }

- include_role: { name: kube_cluster, tasks_from: survey/api }
  when: kube_cluster_info === null

- name: Refuse to back up an external database
  assert:
    code: unsupported
    that: "!k3s_external_database"
    fail_msg: >-
      this cluster stores its data in an external database (datastore-endpoint). Back up the database with its own tools, and also the file
      <%= k3s_server_data_dir %>/server/token of a server: the data is encrypted with that token
    quiet: true

- name: Detect the datastore of each server
  shell: |
    db=<%= quote(k3s_data_dir) %>/server/db
    if [ -d "$db/etcd/member" ]; then echo etcd; elif [ -f "$db/state.db" ]; then echo sqlite; else echo none; fi
  check_mode: false
  changed_when: false
  register: k3s_datastore

- name: Check that a server with a datastore is running
  assert:
    code: api
    that: k3s_backup_server !== null
    fail_msg: no API server is reachable, but a snapshot needs a running server
    remedies: [{ text: Find the cause, command: status }, { text: List the earlier backups, command: backups }]
    quiet: true

- name: Refuse an empty token
  fail: { code: token, problems: "<%= k3sServersWithoutToken([k3s_backup_server], hostvars) %>" }
  when: k3sServersWithoutToken([k3s_backup_server], hostvars).length > 0

- include_role: { name: k3s_backup, tasks_from: sqlite/check-copy }
  when: k3s_backup_copies_live

- name: Check the free space
  kube_space: { datastore: <%= k3s_datastore_dir %>, needs: [{ path: <%= k3s_data_dir %>, copies: "<%= k3s_is_backup_server ? 2 : 0 %>" }] }

# The backup contains the token, so an incomplete one is always deleted.
- name: Create the backup
  block:
    - name: Create the backup directory on the controller
      file: { path: <%= item %>, state: directory, mode: '0700' }
      loop: <%= [kubeControllerPath(backup_dir), k3s_backup_cluster_dir, k3s_backup_staging_dir] %>
      delegate_to: localhost
      become: false
      run_once: true

    - name: Find leftovers of interrupted backups on the server
      find: { paths: <%= k3s_data_dir %>, patterns: tsplay-backup.*, file_type: directory }
      register: k3s_backup_leftovers

    - name: Remove leftovers of interrupted backups from the server
      file: { path: <%= item %>, state: absent }
      loop: <%= k3s_backup_leftovers.files.map(file => file.path) %>

    - name: Copy the data to the controller, and clean up
      block:
        - name: Create a temporary directory
          tempfile: { state: directory, prefix: tsplay-backup., path: <%= k3s_data_dir %> }
          register: k3s_backup_temp_dir

        - import_tasks: datastore.yaml

        - name: Collect token, configuration and certificates
          script: >-
            collect.sh <%= quote(k3s_backup_temp_dir.path) %> <%= quote(k3s_data_dir) %> <%= quote(inventory_hostname) %>
            <%= k3s_is_backup_server ? 'token' : 'no-token' %>
            <%= k3s_is_backup_server && with_tls ? 'tls' : 'no-tls' %>
            <%= quote(systemd_dir) %>
          timeout: <%= k3s_snapshot_timeout %>
          changed_when: false
          register: k3s_collected

        - name: Copy the files to the controller
          fetch: { src: '<%= k3s_backup_temp_dir.path %>/<%= item.name %>', dest: '<%= k3s_backup_staging_dir %>/<%= item.name %>', flat: true }
          loop: "<%= k3sBackupSums({ k3s_collected: vars.k3s_collected }) %>"
          loop_control: { label: <%= item.name %> }
          diff: false
      always:
        - name: Remove the temporary directory
          file: { path: <%= k3s_backup_temp_dir.path %>, state: absent }
          when: vars.k3s_backup_temp_dir?.path !== undefined
          changed_when: false

        # After a snapshot to a custom directory, the cluster lists only that snapshot. A prune that matches nothing refreshes the list.
    - name: Update the list of snapshots in the cluster
      k3s_command: { argv: [etcd-snapshot, prune, --name, tsplay-none, --etcd-s3=false], installation: <%= k3s_installation %> }
      timeout: <%= 60 * cluster_timeout_factor %>
      changed_when: false
      failed_when: false
      when: k3s_is_backup_server && k3s_backup_kind === 'etcd'

    - import_tasks: controller.yaml
      delegate_to: localhost
      become: false
      run_once: true
  always:
        # A failed secondary server deletes only its own archive, because the other servers may still be copying theirs.
    - name: Delete an incomplete backup from the controller
      file:
        path: >-
          <%= k3s_backup_staging_dir + (k3s_is_backup_server || !ansible_play_hosts.includes(k3s_backup_server) ? '' : '/config-' + inventory_hostname + '.tar') %>
        state: absent
      delegate_to: localhost
      become: false
      changed_when: false

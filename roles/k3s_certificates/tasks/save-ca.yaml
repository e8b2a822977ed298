# `k3s certificate rotate-ca` reads the files from the tls subdirectory of --path.
- name: Save the new files in the datastore, and clean up
  block:
    - name: Create a temporary directory
      tempfile: { state: directory, prefix: tsplay-ca. }
      register: k3s_ca_temp_dir

    - name: Create the directories for the files
      file: { path: '<%= k3s_ca_temp_dir.path %>/<%= item %>', state: directory, mode: '0700' }
      loop: [tls, tls/etcd]

    - name: Copy the new files
      copy: { src: '<%= k3s_ca_given.dir %>/<%= item %>', dest: '<%= k3s_ca_temp_dir.path %>/tls/<%= item %>', mode: '0600' }
      loop: <%= k3s_ca_given.names.filter(name => !k3s_ca_unchanged.includes(name.replace(/\.key$/, '.crt'))) %>
      no_log: true

    - name: Copy the new service account key
      copy: { content: <%= k3s_service_key_text %>, dest: <%= k3s_ca_temp_dir.path %>/tls/service.key, mode: '0600' }
      no_log: true
      when: service_account_key

    - name: Save the new files in the datastore
      k3s_command:
        argv: "<%= ['certificate', 'rotate-ca', '--path', k3s_ca_temp_dir.path, ...(force ? ['--force'] : [])] %>"
        installation: <%= k3s_installation %>
      timeout: <%= 120 * cluster_timeout_factor %>
  always:
    - name: Remove the temporary directory
      file: { path: <%= k3s_ca_temp_dir.path %>, state: absent }
      changed_when: false
      when: vars.k3s_ca_temp_dir?.path !== undefined

- include_tasks: install.yaml
  when: k3s_is_new_server

- import_tasks: server-url.yaml

- include_tasks: switch.yaml
  when: k3s_restore_changes_release

- import_tasks: token.yaml

- name: Prepare to join the restored cluster
  when: k3s_restore_stage !== 'aside' || facts.k3s.service !== 'active'
  block:
        # k3s refuses to start if its certificates, tokens or keys are newer than the datastore's. It recreates them when it joins.
    - name: Move the old data, certificates and keys aside
      script: aside.sh <%= quote(k3s_data_dir) %> <%= quote(k3s_restore_suffix) %> db tls cred

    - name: Create the configuration directory
      file: { path: <%= dirname(k3s_rejoin_file) %>, state: directory, mode: '0755' }

    # The first server has no token in its configuration unless the inventory sets one.
    - name: Configure the server to join
      copy:
        content: "<%= toYaml({ server: k3s_rejoin_url, token: hostvars[k3s_restore_server].k3s_restored_token?.text?.trim() ?? '' }) %>"
        dest: <%= k3s_rejoin_file %>
        mode: '0600'
      no_log: true

    - name: Record that the old data was moved aside
      copy: { content: "<%= k3s_restore_id + ' aside ' + k3s_restore_started_at + '\\n' %>", dest: <%= k3s_restore_progress_file %>, mode: '0600' }
      diff: false

- import_tasks: encryption.yaml

- import_tasks: password.yaml
  when: "!k3s_starts_before_api && inventory_hostname !== k3s_restore_api_host"

- include_tasks: first-api.yaml
  when: k3s_is_node && inventory_hostname === k3s_restore_api_host

- name: Join the cluster
  k3s_start: { unit: <%= k3s_unit %>, data_dir: <%= k3s_data_dir %>, timeout: <%= k3s_start_timeout %> }
  register: k3s_started

- import_tasks: ready.yaml
  when: "!k3s_starts_before_api"

- name: Remove the temporary join configuration
  file: { path: <%= k3s_rejoin_file %>, state: absent }

- include_role: { name: k3s_power, tasks_from: remember.yaml }

- include_role: { name: k3s_server, tasks_from: kubeconfigs }

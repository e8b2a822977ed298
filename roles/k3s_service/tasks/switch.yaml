- import_tasks: state.yaml

- name: Replace the binary
  when: k3s_release_path !== k3s_binary_path && (facts.k3s.installed !== k3s_release || k3s_is_airgap)
  block:
    - name: Keep the previous release
      file: { path: '<%= k3s_binary_path %>-<%= facts.k3s.installed %>', src: <%= k3s_binary_path %>, state: hard, force: true }
      when: facts.k3s.installed !== null && facts.k3s.installed !== k3s_release

    - include_tasks: binary/unpack.yaml
      when: facts.k3s.role !== null && facts.k3s.installed !== k3s_release

    - include_role: { name: k3s_upgrade, tasks_from: database }
      when:
        - k3s_upgrade_snapshot && facts.k3s.role === 'server' && !k3s_has_etcd && !k3s_external_database
        - k3s_from_release === facts.k3s.installed && ![null, k3s_release].includes(k3s_from_release)

    # If this run is interrupted before the node is Ready, a later run needs this record to roll back.
    - name: Record the previous release
      vars: { tsplay_topic: means }
      copy: { content: "<%= facts.k3s.installed + '\\n' %>", dest: <%= k3s_left_file %>, mode: '0600' }
      diff: false
      when: k3s_changes_release && k3s_previous_release === null
      register: k3s_left

    - name: Switch to the new release
      vars: { tsplay_topic: means }
      file: { path: <%= k3s_binary_path %>, src: <%= k3s_release_path %>, state: hard, force: true }
      register: k3s_switched

- name: Save the data before it moves to etcd
  include_role: { name: k3s_upgrade, tasks_from: database }
  when: k3s_upgrade_snapshot && facts.k3s.role === 'server' && facts.k3s.datastore === 'sqlite' && k3s_has_etcd

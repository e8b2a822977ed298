# Records that k3s has loaded its current files. Otherwise cluster.yaml would restart it again.
- name: Compute the checksum of the files that k3s loads
  include_role: { name: k3s_service, tasks_from: state }
  vars: { k3s_config: {}, k3s_release_path: <%= k3s_binary_path %> }

- name: Record the files as loaded
  copy:
    content: "<%= k3s_state.digest + '\\nready\\n' %>"
    dest: <%= k3s_config_dir %>/.tsplay-loaded
    mode: '0600'
  diff: false
  changed_when: false
  when: k3s_state.loaded_digest !== null

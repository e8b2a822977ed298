# For the host roles, which write k3s_next_files before the node's turn. A rollback then needs the present ones.
- name: Compare the files that the node will load
  inspect: { script: 'sha256sum /dev/null "$@" 2>/dev/null || true', argv: <%= k3s_next_files.map(file => file.dest) %> }
  register: k3s_present_sums

- name: Save the present files
  when: k3s_deletes_files || k3sFilesDiffer(k3s_next_files, k3s_present_sums.stdout_lines)
  block:
    - name: Read the record of the loaded files
      inspect: { script: '[ ! -e "$1" ] || cat "$1"', argv: ['<%= k3s_config_dir %>/.tsplay-loaded'] }
      register: k3s_loaded_record

    - import_role: { name: kube_rolling, tasks_from: save }
      vars: { kube_checkpoint: "<%= k3sCheckpoint(k3s_layout, facts.k3s, k3s_loaded_record.stdout_lines) %>" }

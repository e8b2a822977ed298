# Data is restored with the release that wrote it. Nodes keep their previous release; any other one has to be installed.
# Check --version instead of trusting the file name: other tools overwrite the binary in place, which changes its hard links too.
- name: Look for the k3s release that wrote the data
  inspect:
    script: '[ ! -x "$1" ] || "$1" --version 2>/dev/null || :'
    argv: ['<%= k3s_binary_path %>-<%= k3s_restore_release %>']
  when: k3s_restore_changes_release
  register: k3s_restore_binary

- include_role: { name: k3s_service, tasks_from: binary }
  vars: { k3s_version: <%= k3s_restore_release %>, k3s_release: <%= k3s_restore_release %> }
  when: k3s_restore_changes_release && k3s_restore_binary.stdout.split(/\s/)[2] !== k3s_restore_release

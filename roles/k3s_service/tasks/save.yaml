# For the host roles, which write files of k3s before the node's turn.
- name: Read the record of the loaded files
  inspect: { script: '[ ! -e "$1" ] || cat "$1"', argv: [<%= k3s_loaded_file %>] }
  register: k3s_loaded_record

- import_role: { name: kube_rolling, tasks_from: save }
  vars: { kube_checkpoint: "<%= k3sCheckpoint(k3s_layout, facts.k3s, k3s_loaded_record.stdout_lines) %>" }

# Starts k3s after a rollback of its files.
- import_tasks: state.yaml

- name: Start k3s with its previous files
  k3s_start: { unit: <%= k3s_unit %>, data_dir: <%= k3s_data_dir %>, restart: <%= k3s_state.outdated %>, timeout: <%= k3s_start_timeout %> }
  register: k3s_resumed

- import_role: { name: kube_rolling, tasks_from: wait }
  vars: { kube_since: <%= k3s_resumed.began ?? null %> }

- name: Record that the node is Ready again
  copy: { content: "<%= k3s_state.digest + '\\nready\\n' %>", dest: <%= k3s_loaded_file %>, mode: '0600' }
  diff: false
  when: kube_restored.mark !== 'adoption'

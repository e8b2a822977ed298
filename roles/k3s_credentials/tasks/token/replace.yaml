- import_tasks: write.yaml

- name: Check whether k3s must restart
  stat: { path: <%= k3s_token_pending_file %> }
  register: k3s_token_pending

# k3s reads its passwords only at startup, so even the server that wrote the new token may need a restart.
- name: Check whether the server has loaded the new token
  when: kube_is_server && !k3s_token_is_pending
  block:
    - import_tasks: try.yaml

    - name: Record that the server must restart
      copy: { content: '', dest: <%= k3s_token_pending_file %>, mode: '0600' }
      when: k3s_rotation_problem !== null
      register: k3s_token_unloaded

- name: Restart k3s with the new token
  include_role: { name: k3s_power, tasks_from: restarted.yaml }
  when: k3s_token_is_pending || (k3s_token_unloaded.changed && !ansible_check_mode)

- name: Record that k3s has restarted
  file: { path: <%= k3s_token_pending_file %>, state: absent }

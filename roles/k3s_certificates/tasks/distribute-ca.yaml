# k3s does not start with the hash of the old CA in its token. A failed restart of another node must not leave it there.
- import_tasks: token.yaml

- name: Record that k3s must load its token
  copy: { content: '', dest: <%= k3s_ca_pending_file %>, mode: '0600' }
  when: k3s_token_replaced.stdout !== '' && !ansible_check_mode

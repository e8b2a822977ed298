- include_tasks: replace.yaml
  when: k3s_token_needs_rotation

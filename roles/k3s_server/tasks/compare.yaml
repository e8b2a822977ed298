# Without the token, the node is planned to restart. Its turn then reads the token again.
- include_tasks: token.yaml
  vars: { k3s_token_is_optional: true }
  when: k3s_joins && facts.k3s.role !== null && !k3s_has_server_token

- import_role: { name: k3s_service, tasks_from: compare }

- include_role: { name: k3s_backup, tasks_from: sqlite/check-schedule }
  when: Object.values(k3s_timer_settings).some(value => (value ?? null) !== null)

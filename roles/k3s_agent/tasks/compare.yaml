# Without the token, the node is planned to restart. Its turn then reads the token again.
- include_tasks: token.yaml
  vars: { k3s_token_is_optional: true }
  when: facts.k3s.role !== null && !k3s_has_agent_token

- include_tasks: joined-token.yaml
  when: facts.k3s.role !== null

- import_role: { name: k3s_service, tasks_from: compare }

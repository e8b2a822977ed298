# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Runs one step of secrets-encryption.yaml, then restarts every server.

- name: Run the step on one server
  hosts: <%= k3s_server_hosts %>
  become: true
  any_errors_fatal: true
  pre_tasks:
    - &planned
      meta: end_play
      when: (vars.k3s_encryption_plan?.steps.length ?? 0) < k3s_encryption_pass
  roles: [k3s_health]
  tasks:
    - include_role: { name: k3s_secrets_encryption, tasks_from: begin }

- name: Restart the servers, one at a time
  hosts: <%= k3s_server_hosts %>
  become: true
  serial: 1
  any_errors_fatal: true
  pre_tasks: [*planned]
  roles: [k3s_health]
  tasks:
    - include_role: { name: k3s_secrets_encryption, tasks_from: reread }

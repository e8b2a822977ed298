# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Runs one step of secrets-encryption.yaml, then restarts every server.
  tsplay_version: 0.10.0-dev

- name: Run the step on one server
  vars: { kube_phase: 'encryption-<%= k3s_encryption_pass %>' }
  hosts: <%= kube_phase_hosts %>
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_credentials, tasks_from: encryption/begin }

- name: Restart the servers, one at a time
  vars: { kube_phase: 'encryption-<%= k3s_encryption_pass %>' }
  hosts: <%= kube_phase_hosts %>
  serial: <%= kube_phase_batches %>
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_credentials, tasks_from: encryption/reread }

# Shows how Secrets are kept in the datastore. -e enable=true turns their encryption on again where it was turned off,
# -e rotate=true makes a new key; either encrypts every Secret again and restarts the servers one by one. Cut off, the same
# command goes on.
- name: Secrets
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  gather_facts: true
  any_errors_fatal: true
  roles: [k3s_secrets_encryption]

- name: The first step
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  any_errors_fatal: true
  pre_tasks:
    - meta: end_play
      when: (vars.k3s_encryption_todo ?? 0) < 1
  roles: [k3s_health]
  tasks:
    - name: take it
      include_role: { name: k3s_secrets_encryption, tasks_from: begin.yaml }
      vars: { k3s_encryption_pass: 1 }

- name: Servers read what it made, one at a time (1)
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  serial: 1
  any_errors_fatal: true
  pre_tasks:
    - meta: end_play
      when: (vars.k3s_encryption_todo ?? 0) < 1
  roles: [k3s_health]
  tasks:
    - name: restart
      include_role: { name: k3s_secrets_encryption, tasks_from: reread.yaml }
      vars: { k3s_encryption_pass: 1 }

- name: The second step, where there is one
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  any_errors_fatal: true
  pre_tasks:
    - meta: end_play
      when: (vars.k3s_encryption_todo ?? 0) < 2
  roles: [k3s_health]
  tasks:
    - name: take it
      include_role: { name: k3s_secrets_encryption, tasks_from: begin.yaml }
      vars: { k3s_encryption_pass: 2 }

- name: Servers read what it made, one at a time (2)
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  serial: 1
  any_errors_fatal: true
  pre_tasks:
    - meta: end_play
      when: (vars.k3s_encryption_todo ?? 0) < 2
  roles: [k3s_health]
  tasks:
    - name: restart
      include_role: { name: k3s_secrets_encryption, tasks_from: reread.yaml }
      vars: { k3s_encryption_pass: 2 }

- name: The third step, for releases before v1.30.5 and v1.31.1
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  any_errors_fatal: true
  pre_tasks:
    - meta: end_play
      when: (vars.k3s_encryption_todo ?? 0) < 3
  roles: [k3s_health]
  tasks:
    - name: take it
      include_role: { name: k3s_secrets_encryption, tasks_from: begin.yaml }
      vars: { k3s_encryption_pass: 3 }

- name: Servers read what it made, one at a time (3)
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  serial: 1
  any_errors_fatal: true
  pre_tasks:
    - meta: end_play
      when: (vars.k3s_encryption_todo ?? 0) < 3
  roles: [k3s_health]
  tasks:
    - name: restart
      include_role: { name: k3s_secrets_encryption, tasks_from: reread.yaml }
      vars: { k3s_encryption_pass: 3 }

- name: The state of it
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  roles: [k3s_health]
  tasks:
    - name: show it
      include_role: { name: k3s_secrets_encryption, tasks_from: show.yaml }

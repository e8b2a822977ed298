# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Releases the locks that dead runs have left on hosts.
    `tsplay unlock HOST...` runs this playbook.
  tsplay_version: 0.10.0-dev
  options:
    unlock_force: 'true: also release locks of runs that may still be connected'

- name: Unlock
  hosts: all
  become: true
  gather_facts: false
  tasks:
    - name: Release the lock
      host_lock:
        force: <%= vars.unlock_force ?? false %>

# `check_mode: true` in a real run: later tasks run, and no prediction counts as a coming change.
# Needs: curl
- hosts: all
  gather_facts: false
  tasks:
    - { command: { cmd: "true", creates: marker }, check_mode: true, register: command }
    - { copy: { dest: "{{ dir }}/missing", content: x }, check_mode: true, register: copy }
    - { lineinfile: { path: "{{ dir }}/missing", line: x }, check_mode: true, ignore_errors: true, register: line }
    - { file: { path: "{{ dir }}/a", state: directory, owner: nobody-here }, check_mode: true, register: directory }
    - { copy: { dest: "{{ dir }}/a/b", content: x }, check_mode: true, register: inside }
    - { wait_for: { path: "{{ dir }}/missing", timeout: 1 }, check_mode: true, register: wait }
    - { wait_for: { path: "{{ dir }}" }, check_mode: true, register: no_wait }
    - { uri: { url: "{{ url }}/list" }, check_mode: true, register: request }
    - { tempfile: {}, check_mode: true, register: temporary }
    - { fetch: { src: /etc/passwd, dest: "{{ dir }}" }, check_mode: true, register: fetched }
    - copy: { dest: "{{ dir }}/missing", content: x }
      check_mode: true
      register: retried
      until: retried is not changed
      retries: 1
      delay: 0
      ignore_errors: true
    - { copy: { dest: "{{ dir }}/written", content: x }, when: line is not changed and wait is not failed }
    - { command: "ls {{ dir }}", register: listing }
    - assert:
        that:
          - listing.stdout_lines == ['written']
          - command is changed and command.rc == 0 and command.stdout == ''
          - copy is changed and directory is changed and inside is changed
          - line is failed and retried is failed
          - "[wait, no_wait, request, temporary, fetched] | reject('skipped') | list == []"

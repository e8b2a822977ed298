# Files keep the owner of their source, and `dest` gets the attributes of a directory whose content is copied.
- hosts: all
  gather_facts: false
  become: true
  tasks:
    - shell: cd "$(mktemp -d)" && echo a | tee a setuid >/dev/null && chown 4242:4343 . a setuid && chmod 751 . && chmod 4755 setuid && pwd
      delegate_to: localhost
      become: false
      register: source
    - { ansible.posix.synchronize: { src: "{{ source.stdout }}/", dest: /srv/synced }, loop: [1, 2], register: synced }
    - ansible.posix.synchronize: { src: "{{ source.stdout }}/", dest: /srv/own, owner: false, perms: false }
    - command: chown 0 /srv/synced/a
    - { ansible.posix.synchronize: { src: "{{ source.stdout }}/", dest: /srv/synced }, register: repaired }
    - { file: { path: "{{ source.stdout }}", state: absent }, delegate_to: localhost, become: false }
    - { command: "stat -c '%u:%g %a' /srv/synced /srv/synced/a /srv/synced/setuid /srv/own/setuid", register: state }
    - assert:
        that:
          - state.stdout_lines == ['4242:4343 751', '4242:4343 644', '4242:4343 4755', '0:4343 755']
          - synced.results[1] is not changed and repaired is changed

# A locked account stays locked until `password_lock: false`.
- hosts: all
  gather_facts: false
  become: true
  tasks:
    - user: &user { name: demo, password: "$6$salt${{ 'a' * 86 }}" }
    - command: usermod -L demo
    - { user: *user, register: again }
    - { command: passwd -S demo, register: locked }
    - { user: { <<: *user, password_lock: false }, register: unlocking }
    - { command: passwd -S demo, register: unlocked }
    - { user: { <<: *user, password_lock: true } }
    - { user: { <<: *user, password_lock: true }, register: locked_again }
    - { shell: "echo 'Defaults umask=077' >/etc/sudoers.d/umask && chmod 440 /etc/sudoers.d/umask" }
    - meta: reset_connection
    - user: { name: deep, home: /srv/homes/deep, password: "!", password_lock: true }
    - { command: "grep -q '^deep:!!:' /etc/shadow" }
    - { shell: rm /etc/sudoers.d/umask && stat -c %a /srv/homes, register: parent }
    - user: { name: homeless, create_home: false }
    - user: { name: homeless, home: /srv/homeless, move_home: true }
    - command: test -d /srv/homeless
    - assert:
        that:
          - parent.stdout == '700'
          - again is not changed and locked.stdout.split()[1] == 'L'
          - unlocking is changed and unlocked.stdout.split()[1] == 'P'
          - locked_again is not changed

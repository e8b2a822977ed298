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
    - assert:
        that:
          - again is not changed and locked.stdout.split()[1] == 'L'
          - unlocking is changed and unlocked.stdout.split()[1] == 'P'
          - locked_again is not changed

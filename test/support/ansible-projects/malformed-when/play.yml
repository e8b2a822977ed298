- hosts: all
  gather_facts: false
  tasks:
    - { debug: { msg: x }, when: item ==, loop: [], register: empty }
    - { debug: { msg: x }, when: item ==, loop: "{{ [1] }}", register: reached, ignore_errors: true }
    - assert: { that: [empty is skipped, reached is failed] }

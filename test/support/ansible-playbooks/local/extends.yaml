# A template extends another one.
- hosts: all
  gather_facts: false
  tasks:
    - template: { src: child.j2, dest: "{{ dir }}/out" }
    - { command: "cat {{ dir }}/out", register: out }
    - assert:
        that:
          - out.stdout_lines == ['head', 'child', 'base']
          - lookup('template', 'child.j2').splitlines() == out.stdout_lines

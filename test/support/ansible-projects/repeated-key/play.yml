- hosts: all
  become: no
  gather_facts: false
  become: no
  tasks:
    - ping:

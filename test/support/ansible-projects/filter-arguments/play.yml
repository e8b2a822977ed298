- hosts: all
  gather_facts: false
  vars:
    ports: { 443: tls, 80: web }
  tasks:
    - assert:
        that:
          - ports | next_ports | list == [444, 81]
          - "'a' | with_host == 'a@node'"

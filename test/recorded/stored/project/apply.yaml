- hosts: h1
  gather_facts: false
  tasks:
    - copy: { dest: <%= playbook_dir %>/applied, content: "yes\n" }

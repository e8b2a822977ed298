- hosts: web
  gather_facts: false
  tasks:
    - name: Run once
      shell: echo once >><%= playbook_dir %>/ran; echo shared-$((1 + 1))
      run_once: true
      register: once
    - name: Pass the gate
      command: test -e <%= playbook_dir %>/open
    - name: Show the result
      debug: { msg: <%= once.stdout %> }

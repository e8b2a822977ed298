- name: Remove the command that copies the backups
  file: { path: <%= kube_timer_scripts %>/copy, state: absent }
  when: kube_timer_command === null

- name: Install the command that copies the backups
  when: kube_timer_command !== null
  block:
    - name: Create the directory of the command
      file: { path: <%= kube_timer_scripts %>/copy, state: directory, mode: '0700', owner: root }

    - name: Write the command, its credentials and its time limit
      copy:
        content: <%= String(Object(kube_timer_command)[item]) %>
        dest: <%= kube_timer_scripts %>/copy/<%= item %>
        mode: '0600'
        owner: root
      loop: [credentials, timeout, command]
      diff: false

    # The timer looks for this file, so it comes last.
    - name: Copy the script that runs the command
      copy: { src: run-command.sh, dest: <%= kube_timer_scripts %>/copy/run-command.sh, mode: '0600' }

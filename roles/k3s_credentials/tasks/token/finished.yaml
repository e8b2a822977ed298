- name: Verify the token change
  when: k3s_token_needs_rotation && !ansible_check_mode
  block:
    - import_tasks: try.yaml

    - name: Check that the old token is refused
      assert:
        code: rotation
        that: k3s_rotation_problem === null
        fail_msg: <%= inventory_hostname %> <%= k3s_rotation_problem ?? '' %>
        remedies:
          - { text: "Check that k3s runs there, and where its service gets the token from. Then try again", repeat: true }
        quiet: true

# A failure here keeps the state files, so that the next run does not rotate again.
- import_tasks: save.yaml

- name: Remove the state files of the token change
  file: { path: <%= item %>, state: absent }
  loop: <%= [k3s_token_next_file, k3s_token_before_file] %>
  loop_control: { label: <%= basename(item) %> }

- name: Show the next steps
  vars: { tsplay_topic: step }
  debug:
    msg: <%= k3sTokenReport({ k3s_token_given, token, k3s_token_new, k3s_server_data_dir, k3s_token_server, save_token }) %>
  run_once: true

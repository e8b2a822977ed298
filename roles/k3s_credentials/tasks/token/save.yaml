- name: Keep the new token
  vars: { tsplay_topic: notable }
  delegate_to: localhost
  become: false
  run_once: true
  when: save_token !== null
  block:
    - name: Create the directory of the token file
      file: { path: <%= dirname(kubeControllerPath(save_token)) %>, state: directory }
      register: k3s_token_directory

    - name: Read the token that was saved before
      slurp: { src: <%= kubeControllerPath(save_token) %> }
      no_log: true
      failed_when: false
      register: k3s_token_saved

    # Earlier snapshots need it. The file is replaced only after that.
    - name: Keep the token that was saved before
      when: "!['', k3s_token_new].includes(k3s_token_saved.text?.trim() ?? '')"
      block:
        - name: Copy the token that was saved before
          copy: { content: <%= k3s_token_saved.text %>, dest: <%= k3s_token_older_copy %>, mode: '0600' }
          no_log: true

        - name: Keep that copy out of git
          kube_ignore_keys: { path: <%= k3s_token_older_copy %> }

    - name: Save the new token on the controller
      copy: { content: "<%= k3s_token_new + '\\n' %>", dest: <%= kubeControllerPath(save_token) %>, mode: '0600' }
      no_log: true

    - name: Keep the token out of git
      kube_ignore_keys: { path: <%= kubeControllerPath(save_token) %>, layout: "<%= k3s_token_directory.changed ? 'new' : omit %>" }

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

    - name: Save the new token on the controller
      copy: { content: "<%= k3s_token_new + '\\n' %>", dest: <%= kubeControllerPath(save_token) %>, mode: '0600' }
      no_log: true

    - name: Keep the token out of git
      kube_ignore_keys: { path: <%= kubeControllerPath(save_token) %>, layout: "<%= k3s_token_directory.changed ? 'new' : omit %>" }

# Compare as root first. Usually nothing has changed, which saves opening a session as the login user.
- name: Check whether the kubeconfig of the user is up to date
  inspect: { src: user-config.sh }
  register: k3s_user_config_state

- include_tasks: user-files.yaml
  when: k3s_user_config_state.stdout !== 'same'

- name: Remove the rotation marker
  file: { path: <%= k3s_rotation_file %>, state: absent }

# Old kubeconfigs keep working until their client certificate expires.
- name: Show the next steps
  when: "!ansible_check_mode"
  debug:
    msg: >-
      all hosts have new certificates. Fetch other copies of the kubeconfig again with <%= tsplayCommand('kubeconfig') %>
  run_once: true

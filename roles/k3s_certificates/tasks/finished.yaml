- name: Remove the record of the rotation
  file: { path: <%= k3s_rotation_file %>, state: absent }

# Old kubeconfigs keep working until their client certificate expires.
- name: Show what is left to do
  debug:
    msg: >-
      all hosts have new certificates. Fetch other copies of the kubeconfig again (kubeconfig.yaml)
  run_once: true

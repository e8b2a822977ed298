- include_tasks: files.yaml
  when: vars.k3s_airgap_files?.release !== k3s_release_asked

- include_tasks: copy.yaml
  when: k3s_copy_status.stdout !== 'same'

- include_tasks: images.yaml
  when: k3s_images.length > 0 && container_runtime !== 'k3s'

- name: Copy an image
  copy: { src: <%= kubeadm_image.src %>, dest: '<%= kubeadm_release_dir %>/<%= kubeadm_image.name %>', mode: '0600' }

- name: Import the image
  script: import-image.sh <%= [container_runtime, kubeadm_release_dir, kubeadm_image.name, kubeadm_image.record].map(quote).join(' ') %>

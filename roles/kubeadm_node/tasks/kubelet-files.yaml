- name: Create the kubelet drop-in directory
  file: { path: /etc/systemd/system/kubelet.service.d, state: directory, mode: '0755' }

- name: Write the kubelet configuration
  copy: { content: <%= item.content %>, dest: <%= item.dest %>, mode: '0644', diff_mask: ['[:secrets:]'] }
  loop: <%= kubeadmKubeletFiles({ kubeadm_settings }) %>
  loop_control: { label: <%= item.dest %> }

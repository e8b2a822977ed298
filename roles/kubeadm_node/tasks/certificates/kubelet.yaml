- name: Sign a certificate for the kubelet
  script: sign.sh <%= quote(hostvars[kubeadm_signer].kubeadm_paths.bin) %> <%= quote(kubeadm_node_name) %>
  delegate_to: <%= kubeadm_signer %>
  vars: { kubeadm_signer: "<%= kube_is_server ? inventory_hostname : kube_api_host ?? kubeadm_servers.find(host => kube_state.hosts[host]?.role) ?? kubeadm_servers[0] %>", tsplay_changes: [renew the certificate of the kubelet] }
  no_log: true
  register: kubeadm_signed

- name: Write the certificate
  copy: { content: <%= kubeadm_signed.stdout %>, dest: /var/lib/kubelet/pki/kubelet-client-tsplay.pem, mode: '0600' }
  no_log: true
  when: "!ansible_check_mode"

- name: Restart the kubelet with the certificate
  vars: { tsplay_changes: [restart kubelet] }
  kubeadm_step: { src: kubelet.sh, installation: <%= kubeadm_installation %> }

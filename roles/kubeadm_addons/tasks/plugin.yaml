- name: Download the manifest of the pod network
  uri: { url: <%= kubeadm_manifest_source %>, return_content: true, timeout: 60 }
  delegate_to: localhost
  become: false
  run_once: true
  check_mode: false
  when: kubeadm_is_download
  register: kubeadm_network_download

- name: Apply the pod network
  k8s_manifest: { definition: "<%= kubeadmNetworkObjects(kubeadm_manifest_text, kubeadm_pod_subnet) %>", kubectl: <%= kubeadm_kubectl %> }
  delegate_to: <%= kubeadm_api_host %>
  run_once: true

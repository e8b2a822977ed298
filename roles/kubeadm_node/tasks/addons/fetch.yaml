# This file also runs as a check before any host is changed.
- name: Download the pod network manifest
  uri: { url: <%= kubeadm_manifest_source %>, return_content: true, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: localhost
  become: false
  run_once: true
  check_mode: false
  when: kubeadm_is_download
  register: kubeadm_network_download

- name: Verify the checksum of the default manifest
  assert:
    code: download
    that: sha256(kubeadm_manifest_text) === kubeadm_manifest_digests[kubeadm_pod_network]
    fail_msg: <%= kubeadm_manifest_source %> has the SHA-256 checksum <%= sha256(kubeadm_manifest_text) %>, not <%= kubeadm_manifest_digests[kubeadm_pod_network] %>
    remedies: [Check your proxy, 'Or review the file, and name it in kubeadm_network_manifest']
    quiet: true
  run_once: true
  when: kubeadm_is_download && kubeadm_network_manifest === null

- name: Validate the pod network manifest
  assert:
    code: wrong-setting
    that: kubeadmNetworkObjects(kubeadm_manifest_text, kubeadm_pod_subnet).length > 0
    quiet: true
  run_once: true

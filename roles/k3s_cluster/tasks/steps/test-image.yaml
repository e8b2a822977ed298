- name: Find an image that the cluster already uses
  command:
    argv: "<%= [...kube_verify_kubectl, '-n', 'kube-system', 'get', 'configmap', 'local-path-config', '-o', 'yaml'] %>"
  check_mode: false
  changed_when: false
  failed_when: false
  register: k3s_verify_storage

- name: Choose the test image
  set_fact:
    kube_test_image: "<%= k3sVerifyImage({ k3s_server_settings, k3s_verify_storage, kube_verify_nodes }) %>"

- name: Find an image that the cluster already uses
  kube_list: { resource: configmaps, namespace: kube-system, name: local-path-config, required: false, kubectl: <%= kube_kubectl %>, timeout: <%= 20 * cluster_timeout_factor %> }
  register: k3s_verify_storage

- name: Choose the test image
  set_fact:
    kube_test_image: "<%= k3sVerifyImage({ k3s_server_settings, k3s_verify_storage, kube_verify_nodes }) %>"

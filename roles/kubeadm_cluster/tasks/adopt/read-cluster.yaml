- name: Read the settings of the cluster
  kubeadm_cluster_settings:
    kubectl: <%= hostvars[kubeadm_api_host].kubeadm_kubectl %>
    bin: <%= hostvars[kubeadm_api_host].kubeadm_paths.bin %>
    timeout: <%= 30 * cluster_timeout_factor %>
  delegate_to: <%= kubeadm_api_host %>
  run_once: true
  register: kubeadm_cluster_reading

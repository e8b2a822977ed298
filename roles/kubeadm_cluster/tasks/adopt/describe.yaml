# Sets kube_description for `tsplay init --from`. Runs on one server.
- name: Read the settings of the cluster and of its kubelets
  kubeadm_cluster_settings: { kubectl: <%= kubeadm_own_kubectl %>, bin: <%= kubeadm_paths.bin %>, kubelets: true, timeout: <%= 30 * cluster_timeout_factor %> }
  vars: { kubeadm_own_kubectl: "<%= kubeadm_kubectl_argv.filter(word => !/^--(server|tls-server-name|cache-dir)=/.test(word)).join(' ') %> --cache-dir=/dev/null" }
  register: kubeadm_cluster_reading

- name: Read the settings of the server
  kubeadm_node_settings: { cluster: <%= kubeadm_cluster_reading %> }
  register: kubeadm_live_node_settings

- name: Describe the cluster
  set_fact:
    kube_description: >-
      <%= kubeadmDescription({ kubeadm_cluster_reading, kubeadm_live_node_settings, facts }) %>

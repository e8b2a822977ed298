kubeadm_version: null
kubeadm_pod_network: flannel
kubeadm_network_policy: null
kubeadm_pod_subnet: 10.244.0.0/16
kubeadm_service_subnet: 10.96.0.0/12
kubeadm_dns_domain: cluster.local
kubeadm_image_repository: registry.k8s.io
kubeadm_listen_port: 6443

kubeadm_cluster_config: {}
kubeadm_proxy_config: {}
kubeadm_kubelet_config: {}
kubeadm_kubelet_args: {}
kubeadm_patches: []
kubeadm_files: {}
kubeadm_encrypt_secrets: null
kubeadm_external_ca: false
kubeadm_etcd_group: etcd

kubeadm_schedulable: null
kubeadm_hostname: null
kubeadm_advertise_address: null
kubeadm_ignore_preflight_errors: []
kubeadm_timeout: <%= 300 * cluster_timeout_factor %>
kubeadm_install: binaries
kubeadm_bin_dir: /usr/local/bin

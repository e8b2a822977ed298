- name: Look for existing data in the custom etcd directory
  stat: { path: <%= kubeadm_etcd_dir %>/member }
  when: kube_ports.etcd && facts.kubeadm.role === null && kubeadm_etcd_dir !== '/var/lib/etcd'
  register: kubeadm_etcd_data

- name: Check the kubeadm prerequisites
  set_fact:
    kube_check: >-
      <%= kubeadmHostCheck({
        facts, kube_ports, container_runtime, kubeadm_install, kubeadm_kubelet_config, kubeadm_servers, kube_endpoint_server, inventory_hostname,
        kubeadm_etcd_dir, kubeadm_etcd_data, kubeadm_release, kube_cgroup_driver, kubeadm_registries, kubeadm_download_environment,
        kubeadm_pod_network, kubeadm_ignore_preflight_errors, extra_service_envs: vars.extra_service_envs, node_prep_swap_off: vars.node_prep_swap_off
      }) %>

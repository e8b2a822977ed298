- name: Check the host for kubeadm
  set_fact:
    kube_check: >-
      <%= kubeadmHostCheck({
        facts, kube_ports, container_runtime, kubeadm_install, kubeadm_kubelet_config, kubeadm_servers, kube_endpoint_server, inventory_hostname,
        node_prep_swap_off: vars.node_prep_swap_off
      }) %>

# Keep the current mode: Calico reads it only when it creates its IP pool, and a new value would only restart Calico.
- name: Read the version and the VXLAN mode of Calico
  kube_list: { resource: daemonsets, namespace: kube-system, name: calico-node, required: true, kubectl: <%= kubeadm_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
  delegate_to: <%= kubeadm_api_host %>
  run_once: true
  when: kubeadm_pod_network === 'calico'
  register: kubeadm_running_calico

- include_tasks: fetch.yaml
  when: vars.kubeadm_network_download === undefined || (kubeadm_calico.isKept && kubeadm_network_manifest === null)

- name: Apply the pod network
  k8s_manifest:
    definition: <%= kubeadmNetworkObjects(kubeadm_manifest_text, kubeadm_pod_subnet, kubeadm_calico_state.mode || kubeadm_new_mode) %>
    kubectl: <%= kubeadm_kubectl %>
    timeout: <%= 60 * cluster_timeout_factor %>
  vars:
    kubeadm_new_mode: "<%= kubeadm_calico_vxlan_mode ?? (kubeadm_network_manifest === null ? 'Always' : '') %>"
  delegate_to: <%= kubeadm_api_host %>
  run_once: true

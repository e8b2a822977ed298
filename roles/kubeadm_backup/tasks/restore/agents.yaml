- name: Admit the new servers
  import_role: { name: firewall }
  vars: { firewall_seen: <%= Object.keys(kube_state.hosts) %>, firewall_closes_more: false }
  when: kubeadm_is_rebuilt

- include_role: { name: kubeadm_node, tasks_from: bootstrap }
  when: "!ansible_check_mode"

- include_role: { name: kubeadm_node, tasks_from: sign }
  when: kubeadm_has_external_ca && !ansible_check_mode

- name: Bootstrap the kubelet against the restored cluster
  kubeadm_step:
    src: rejoin.sh
    argv: [<%= vars.kubeadm_ca?.stdout ?? '' %>]
    after: <%= kubeadmParts(kubeadm_wanted, 'fixed') %>
    installation: <%= kubeadm_installation %>
  register: kubeadm_restored

- include_role: { name: kubeadm_node, tasks_from: mounted-files }

- include_role: { name: kubeadm_node, tasks_from: sign }
  when: kubeadm_has_external_ca && !ansible_check_mode

- name: Replace the data and the keys, and start the control plane
  kubeadm_step:
    src: replace.sh
    argv: ["<%= kubeadm_has_etcd ? 'stacked' : 'external' %>"]
    after: <%= kubeadmParts(kubeadm_wanted, 'fixed control_plane etcd mounted') %>
    installation: "<%= { ...kubeadm_installation, etcd_dir: kubeadm_restore_dir } %>"
  register: kubeadm_restored

- include_role: { name: kubeadm_node, tasks_from: upload }
  vars: { kubeadm_restarts_proxy: true }

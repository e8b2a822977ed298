# Joins and upgrades read the settings from the ConfigMaps.
- name: Upload the cluster configuration
  kubeadm_step:
    src: upload.sh
    argv: <%= kubeadmAddons({ kubeadm_cluster_config, kubeadm_restarts_proxy }) %>
    installation: <%= kubeadm_installation %>
  run_once: true

- name: Plan the upload
  kube_plan_step: { action: configure, note: "ConfigMaps<%= kubeadm_restarts_proxy ? '; kube-proxy restarts on all nodes' : '' %>" }
  when: ansible_check_mode

- name: Record the upload
  kubeadm_step: { after: "<%= kubeadmParts(kubeadm_wanted, 'cluster proxy') %>", installation: <%= kubeadm_installation %> }

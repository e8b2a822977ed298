# Joins and upgrades read the settings from the ConfigMaps.
- name: Upload the cluster configuration
  kubeadm_step:
    src: upload.sh
    argv: "<%= kubeadmAddons({ kubeadm_cluster_config, kubeadm_restarts_proxy: vars.kubeadm_restarts_proxy ?? vars.kubeadm_plan.restarts_proxy }) %>"
    installation: <%= kubeadm_installation %>
  run_once: true

- name: Record the upload
  kubeadm_step: { after: "<%= kubeadmParts(kubeadm_wanted, 'cluster proxy') %>", installation: <%= kubeadm_installation %> }

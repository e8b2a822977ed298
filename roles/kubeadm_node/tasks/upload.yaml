# Joins and upgrades read the settings from the ConfigMaps.
- name: Upload the cluster configuration
  kubeadm_step:
    src: upload.sh
    argv: "<%= kubeadmAddons(kubeadm_cluster_config, kubeadm_reloads_proxy, vars.kubeadm_addon_plan?.kept) %>"
    installation: <%= kubeadm_installation %>
  vars: { kubeadm_reloads_proxy: <%= vars.kubeadm_restarts_proxy ?? vars.kubeadm_plan.restarts_proxy %>, tsplay_changes: [change the ConfigMaps of kubeadm] }
  run_once: true

- name: Record the upload
  kubeadm_step:
    after: <%= Object.fromEntries(Object.entries(kubeadm_wanted).filter(([key]) => ['cluster', 'proxy', 'dns_addon', 'proxy_addon'].includes(key))) %>
    installation: <%= kubeadm_installation %>
